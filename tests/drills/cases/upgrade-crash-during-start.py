"""A new daemon continues the start that a released one had begun before it crashed.

Situation: the package is upgraded, but the daemons are not restarted. That of n2 crashes during a start, and systemd
starts the new program. That crashes, too, beside the released nodes.
Right result: the start counts, the node keeps its attribute, and nothing is stopped.
Rules: NODE-51, NODE-54.
"""

NOT_UNDER_PACEMAKER = "it is about two versions of pengined"
RELEASED = True
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive web ocf:drill:Trace op monitor interval=2s op start interval=0 timeout=200s meta target-role=Stopped
location web-home web 100: n2
"""


def steps(c):
    c.boot(*c.nodes)
    c.start_daemon(*c.nodes, released=True)
    c.wait_online(*c.nodes)
    c.settle()
    c.run("n2", "attrd_updater --name position --update 7")
    c.forbid("n. web stop begins", "the start has failed")
    c.hold("n2", "web", "start")
    c.run("n1", "crm_resource --resource web --meta --delete-parameter target-role")
    c.wait("n2 web start begins", "web does not start")
    c.crash_daemon("n2")
    c.release("n2", "web", "start")
    c.wait("n2 web monitor done", "web is not monitored")
    c.crash_daemon("n2")
    c.settle()
    c.expect(len(c.seen("n. web start begins")) == 1, "web is started again")
    c.expect(c.attribute("n2", "position") == "7", "the attribute is lost")
