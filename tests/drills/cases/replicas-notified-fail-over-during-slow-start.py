"""A clone with notifications fails over during the slow start of a replica, which hears of it afterwards.

Situation: the third replica of db takes long to start. Meanwhile the coordinator, which has the primary, loses power.
Right result: the healthy replica is promoted and gets the address while the slow start goes on. The slow replica is
notified of nothing until its start has ended, and then of that start and of the promotion, in this order.
Rules: NODE-31, NODE-96.
"""

NOT_UNDER_PACEMAKER = "Pacemaker ignores min-available"
SECONDS = 40
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive db ocf:drill:Trace op monitor interval=3s role=Promoted op monitor interval=4s role=Unpromoted
clone dbs db meta promotable=true notify=true min-available=1
primitive address ocf:drill:Trace op monitor interval=5s
colocation with-primary inf: address dbs:Promoted
order primary-first Mandatory: dbs:promote address:start
op_defaults timeout=300s
"""


def steps(c):
    c.start(db="n1 n2 n3")
    primary, replica, slow = c.coordinator_first()
    for node, score in [(primary, 100), (replica, 50)]:
        c.run(node, f"crm_attribute --node {node} --name master-db --update {score}")
    c.wait_running("address", primary)
    c.admin(replica, f"node standby {slow}")
    c.wait_running("db", primary, replica)
    c.settle()
    c.mark()
    c.hold(slow, "db", "start")
    c.admin(replica, f"node online {slow}")
    c.wait(f"{slow} db start begins", "the third replica does not start")

    c.may_fence(primary)
    c.power_off(primary)
    c.wait_running("address", replica)
    c.forbid(f"{replica} (db demote|db stop|address stop) begins", "the end of the start disturbs the new primary")
    c.release(slow, "db", "start")
    c.wait(f"{slow} db post-promote done", "the slow replica never hears of the promotion")
    c.settle()
    heard = c.seen(f"{slow} db (?P<part>(pre-promote|post-promote|post-start|start)) done")
    c.expect(heard == ["start", "post-start", "post-promote"], f"the slow replica hears {heard}")
