"""`restart-daemon` upgrades each node of 0.1.3 while a start is under way there.

Situation: a clone is starting on all nodes. The coordinator is upgraded first, and then the others.
Right result: each start runs once, nothing is stopped or probed, and private attributes and the ticket stay.
Rules: NODE-53, NODE-54.
"""

from rig.restart import begin_restart, end_restart, mock_systemd

NOT_UNDER_PACEMAKER = "it is about two versions of pengined"
RELEASED = True
SECONDS = 70
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive db ocf:drill:Trace op monitor interval=3s op start interval=0 timeout=200s
clone dbs db meta target-role=Stopped
primitive app ocf:drill:Trace op monitor interval=3s
order db-first Mandatory: dbs app
primitive web ocf:drill:Trace op monitor interval=3s
rsc_ticket web-needs site: web loss-policy=stop
"""


def steps(c):
    c.boot(*c.nodes)
    c.start_daemon(*c.nodes, released=True)
    c.wait_online(*c.nodes)
    mock_systemd(c)
    c.run("n1", "crm_ticket --ticket site --grant --force")
    c.wait(lambda: c.where("web"), "web does not start")
    for node in c.nodes:
        c.run(node, f"attrd_updater --private --name position --update {node}")
        c.hold(node, "db", "start")
    c.run("n1", "/srv/released/pengine resource start dbs")
    c.wait(lambda: len(c.seen("n. db start begins")) == 3, "db does not start")
    c.mark()
    c.forbid("n. (db|web) (start|stop|probe) begins", "the restart disturbs a service")
    for node in c.coordinator_first():
        begin_restart(c, node)
        c.watch(1)
        end_restart(c, node)
    c.expect(not c.seen("n. app start begins"), "app starts before db")
    for node in c.nodes:
        c.release(node, "db", "start")
        c.expect(c.attribute(node, "position") == node, f"{node} has lost its attribute")
        c.expect(not c.attribute(node, "pengine-planned-restart"), f"the announcement of {node} stays")
    c.wait(lambda: c.where("app"), "app does not start", within=20)
    c.settle()
