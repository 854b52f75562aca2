"""Services follow attributes that keep changing.

Situation: the link of n1 goes down and up three times, and the promotion scores change with it. The nodes have little
room.
Right result: web and the primary of db follow each time. Nothing is kept in place.
Rules: NODE-103.
"""

SECONDS = 45
CONFIG = """
node 1: n1 utilization cpu=3
node 2: n2 utilization cpu=3
node 3: n3 utilization cpu=1
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
property placement-strategy=balanced
rsc_defaults resource-stickiness=1
primitive db ocf:drill:Trace op monitor interval=3s role=Promoted op monitor interval=4s role=Unpromoted \
    utilization cpu=1
clone dbs db meta promotable=true
primitive web ocf:drill:Trace op monitor interval=5s utilization cpu=2
location web-home web 100: n1
location connected web rule -1000: defined link and link eq down
"""


def steps(c):
    c.start(web="n1", db="n1 n2 n3")
    c.run("n2", "attrd_updater --name master-db --update 100")
    c.wait("n2 db promote done", "db is not promoted")
    for link, score, web, primary in [("down", 1000, "n2", "n1"), ("up", 10, "n1", "n2")] * 3:
        c.mark()
        c.run("n1", f"attrd_updater --name link --update {link}; attrd_updater --name master-db --update {score}")
        c.wait_running("web", web, within=20)
        c.wait(f"{primary} db promote done", f"the primary does not move to {primary}", 20)
    if not c.under_pacemaker:  # it has no such note
        status = c.run("n1", "pengine status")
        c.expect("is kept" not in status, f"the status is: {status}")
