"""A promotion that is under way when its daemon crashes is completed, and the replicas hear of it.

Situation: db has notifications, and is being promoted on the coordinator, which takes long. That daemon crashes, and is
restarted. The address belongs to the primary.
Right result: nobody is fenced. db is promoted once, and never demoted or stopped. The other instances get the
notification after the promotion, in which replicas connect to their new primary. The address starts.
Rules: NODE-54, NODE-30.
"""

NOT_UNDER_PACEMAKER = "Pacemaker fences a node whose controller has ended"
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive db ocf:drill:Trace op monitor interval=3s role=Promoted op monitor interval=4s role=Unpromoted
primitive address ocf:drill:Trace op monitor interval=5s
clone dbs db meta promotable=true notify=true
colocation with-primary inf: address dbs:Promoted
order primary-first Mandatory: dbs:promote address:start
op_defaults timeout=90s
"""


def steps(c):
    c.start(db="n1 n2 n3")
    primary, *replicas = c.coordinator_first()
    c.hold(primary, "db", "promote")
    c.run("n1", f"crm_attribute --node {primary} --lifetime reboot --name master-db --update 100")
    c.wait(f"{primary} db promote begins", "db is not promoted")
    c.mark()
    c.forbid("n. db (promote|demote|stop) begins", "the promotion is repeated or undone")
    c.signal(primary, "KILL")
    c.wait_ended(primary)
    c.watch(1)
    c.start_daemon(primary)
    c.wait_online(*c.nodes)
    c.watch(3)
    c.expect(not c.seen("n. (address start|db post-promote) begins"), "the cluster goes on before the promotion ends")
    c.release(primary, "db", "promote")
    c.wait_running("address", primary)
    c.settle()
    heard = sorted(set(c.seen("(?P<part>n.) db post-promote done")))
    c.expect(set(replicas) <= set(heard), f"the notification after the promotion reaches only {heard}")
