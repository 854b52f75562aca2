"""A failover does not wait for the slow start of another replica, even if the coordinator is lost with the primary.

Situation: the third replica of db takes long to start. Meanwhile the coordinator, which has the primary, loses power.
Later the slow start fails.
Right result: the healthy replica is promoted and gets the address while the slow start goes on. The new coordinator
does not repeat that start, and its failure does not disturb the new primary.
Rules: NODE-24, NODE-96.
"""

NOT_UNDER_PACEMAKER = "Pacemaker ignores min-available"
SECONDS = 40
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive db ocf:drill:Trace op monitor interval=3s role=Promoted op monitor interval=4s role=Unpromoted
clone dbs db meta promotable=true min-available=1
primitive address ocf:drill:Trace op monitor interval=5s
colocation with-primary inf: address dbs:Promoted
order primary-first Mandatory: dbs:promote address:start
op_defaults timeout=300s
"""


def set_score(c, node, score):
    c.run(node, f"crm_attribute --node {node} --name master-db --update {score}")


def begin_slow_start(c, primary, replica, slow):
    set_score(c, primary, 100)
    set_score(c, replica, 50)
    c.wait_running("address", primary)
    c.admin(replica, f"node standby {slow}")
    c.wait_running("db", primary, replica)
    c.settle()
    c.mark()
    c.hold(slow, "db", "start")
    c.admin(replica, f"node online {slow}")
    c.wait(f"{slow} db start begins", "the third replica does not start")


def steps(c):
    c.start(db="n1 n2 n3")
    primary, replica, slow = c.coordinator_first()
    begin_slow_start(c, primary, replica, slow)
    c.may_fence(primary)
    c.power_off(primary)
    c.wait_running("address", replica)
    actions = c.seen(f"{slow} db (?P<part>(start|stop) .*)")
    c.expect(actions == ["start begins"], f"the slow start is disturbed: {actions}")

    c.mark()
    c.forbid(f"{replica} (db demote|db stop|address stop) begins", "the failed start disturbs the new primary")
    c.make_fail(slow, "db", "start")
    c.release(slow, "db", "start")
    c.wait(f"{slow} db stop done", "the failed start is not cleaned up")
    c.settle()
