"""A service that is kept in place recovers from failures.

Situation: web is kept in place to end a loop. Then it crashes and can't start there again. Later, the fail
count is cleared.
Right result: web moves to another node, and still runs after the cleanup.
Rules: NODE-103.
"""

NOT_UNDER_PACEMAKER = "it has no placer, and ends no loop"
SECONDS = 60
CANNOT_BEAR = {"busy-site": "the loop depends on how many services each node has"}
CONFIG = """
node 1: n1 attributes master-db=10 utilization memory=8
node 2: n2 attributes master-db=10 utilization memory=12
node 3: n3 attributes master-db=10 utilization memory=10
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
property placement-strategy=balanced cluster-recheck-interval=2s
rsc_defaults resource-stickiness=0
primitive db ocf:drill:Trace op monitor interval=3s role=Promoted op monitor interval=4s utilization memory=2
clone dbs db meta promotable=true clone-max=3
primitive app ocf:drill:Trace op monitor interval=5s utilization memory=4
primitive mail ocf:drill:Trace op monitor interval=5s utilization memory=4
primitive batch ocf:drill:Trace op monitor interval=5s utilization memory=6
primitive web ocf:drill:Trace op monitor interval=5s utilization memory=3
colocation with-app inf: app dbs:Promoted
colocation with-batch -100: batch mail
colocation with-web 50: web app
location place-app app 1000: n3
location place-mail mail 100: n3
"""


def kept_node(c):
    """Wait until the loop has ended, and return the node of web."""
    c.wait(lambda: "web is kept on" in c.ask("n1", "pengine status").output, "the loop does not end", 30)
    c.settle()
    c.mark()
    (home,) = c.where("web")
    return home


def steps(c):
    c.start(db="n1 n2 n3")
    home = kept_node(c)
    c.make_fail(home, "web", "start")
    c.crash(home, "web")
    c.wait(lambda: c.where("web") not in ([], [home]), "web does not leave the node where it can't start", 30)
    c.settle()
    status = c.ask("n1", "pengine status").output
    c.expect(f"web is kept on {home}" not in status, f"the status is: {status}")

    c.make_work(home, "web", "start")
    c.admin("n1", "resource cleanup web")
    c.settle()
    c.expect(c.where("web"), "web is down after the cleanup")
