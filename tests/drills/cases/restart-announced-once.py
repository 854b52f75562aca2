"""One announcement covers one exit.

Situation: the command on n2 is interrupted after it has killed the daemon. The next daemon joins, crashes, and
stays away.
Right result: that is a crash, so n2 is fenced after daemon-restart-timeout, and web is recovered.
Rules: NODE-50, NODE-53.
"""

from rig.restart import begin_restart, mock_systemd

NOT_UNDER_PACEMAKER = "Pacemaker has no such restart"
SECONDS = 60
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive web ocf:drill:Trace op monitor interval=3s
location web-home web 100: n2
"""


def steps(c):
    c.start(web="n2")
    mock_systemd(c)
    begin_restart(c, "n2")
    c.signal("n2", "TERM", "restart")
    c.wait(lambda: not c.runs("n2", "restart"), "the command goes on")
    c.start_daemon("n2")
    c.wait_online(*c.nodes)
    c.watch(2)
    c.may_fence("n2")
    c.signal("n2", "KILL")
    c.crash("n2", "web")
    c.wait("n[13] web start done", "web is not recovered after the crash", within=40)
