"""After a cold start, no replica is promoted until the slowest one is up, because it may have the newest data.

Situation: db starts on all nodes at once, and takes long on n3. Meanwhile a promotion score changes, and under pengined
the daemons of the coordinator and of n3 crash. Just before its start ends, n3 gets the best score.
Right result: nothing is promoted while n3 is starting, and then n3 becomes the primary.
Rules: NODE-96.
"""

SECONDS = 45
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


def steps(c):
    c.start(db="n1 n2 n3")
    c.admin("n1", "resource stop dbs")
    c.wait_running("db")
    for node, score in (("n1", 100), ("n2", 50)):
        set_score(c, node, score)
    c.settle()

    c.mark()
    c.hold("n3", "db", "start")
    c.forbid("n. db promote begins", "a replica is promoted before the slowest one is up")
    c.admin("n1", "resource start dbs")
    c.wait_running("db", "n1", "n2")
    set_score(c, "n2", 60)
    c.settle()
    if not c.under_pacemaker:  # Pacemaker would fence these nodes
        c.crash_daemon(c.coordinator_first()[0])
        c.settle()
        c.crash_daemon("n3")
        c.settle()
    set_score(c, "n3", 200)
    c.settle()

    c.mark()
    c.release("n3", "db", "start")
    c.wait_running("address", "n3")
