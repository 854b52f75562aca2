"""A fencing that fails leaves the unmanaged service of a healthy remote node alone.

Situation: r1 runs web and db, and db is in maintenance. Somebody asks to fence r1, but the device, which only cuts off
storage, fails.
Right result: the request fails. db is still running on r1, and web runs on one node.
Rules: STON-50 (the stops on a fenced node).
"""

NODES = 2
REMOTES = 1
SECONDS = 60
CONFIG = """
node 1: n1
node 2: n2
primitive disks stonith:fence_drill params pcmk_host_list="n1 n2 r1" cuts=storage label=disks meta provides=unfencing
primitive r1 ocf:pacemaker:remote op monitor interval=5s timeout=15s
primitive web ocf:drill:Trace op monitor interval=5s
primitive db ocf:drill:Trace op monitor interval=5s
location web-home web 100: r1
location db-home db 100: r1
property stonith-action=off
"""


def steps(c):
    c.start(web="r1", db="r1")
    c.run("n1", "crm_resource --resource db --meta --set-parameter maintenance --parameter-value true")
    c.settle()
    c.set_device("disks", "fails")
    c.may_fence("r1")
    status = c.attempt("n1", "stonith_admin --fence r1 --timeout 20").status
    c.expect(status != 0, "the request succeeds although the device fails")
    c.settle()
    c.attempt("n1", "crm_mon -1")
    c.expect(c.where("db") == ["r1"], "db is stopped in its maintenance, although r1 was never fenced")
    c.wait(lambda: len(c.where("web")) == 1, "web stays down")
