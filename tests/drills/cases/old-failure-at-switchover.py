"""A switchover doesn't restart a primary that has recovered from a failure long ago.

Situation: the primary crashes, and is recovered on its node. Later another node gets the better score, and the
configuration changes while the old primary is being demoted.
Right result: the old primary is demoted, and keeps running.
Rules: EXEC-24.
"""

NODES = 2
SECONDS = 40
NOT_UNDER_PACEMAKER = "its scheduler takes the old failure for a new one"
CONFIG = """
node 1: n1
node 2: n2
primitive power stonith:fence_drill params pcmk_host_list="n1 n2"
primitive db ocf:drill:Trace op monitor interval=2s role=Promoted op monitor interval=3s role=Unpromoted
clone dbs db meta promotable=true
"""


def steps(c):
    c.start()
    c.run("n1", "crm_attribute --node n1 --name master-db --update 10")
    c.wait(lambda: c.seen("n1 db promote done"), "db is not promoted")
    c.settle()
    c.mark()
    c.crash("n1", "db")
    c.wait(lambda: c.seen("n1 db promote done"), "db is not recovered")
    c.settle()

    c.mark()
    c.hold("n1", "db", "demote")
    c.run("n1", "crm_attribute --node n2 --name master-db --update 1000")
    c.wait(lambda: c.seen("n1 db demote begins"), "db is not demoted")
    c.run("n1", "pengine node attribute set n1 room 1")
    c.release("n1", "db", "demote")
    c.wait(lambda: c.seen("n2 db promote done"), "the other instance is not promoted")
    c.settle()
    c.expect(not c.seen("n1 db stop begins"), "the old primary is restarted")
