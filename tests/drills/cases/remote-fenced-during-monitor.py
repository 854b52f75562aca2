"""Nothing waits for the answer of a remote node that was fenced.

Situation: r1 runs web, and loses power. The monitor of its connection has a timeout of two minutes. While that monitor
waits, an administrator has r1 fenced.
Right result: web starts elsewhere, and the connection is stopped, without waiting for the monitor.
Rules: REMOTE-35.
"""

NOT_UNDER_PACEMAKER = "it fails the monitor, and may start the connection again at once"
NODES = 2
REMOTES = 1
CONFIG = """
node 1: n1
node 2: n2
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 r1"
primitive r1 ocf:pacemaker:remote op monitor interval=1s timeout=120s
primitive web ocf:drill:Trace op monitor interval=3s
location web-home web 100: r1
"""


def steps(c):
    c.start(web="r1")
    c.settle()
    c.may_fence("r1")
    c.power_off("r1")
    c.watch(3)
    c.run("n1", "stonith_admin --reboot r1")
    c.wait("n. web start done", "web does not start elsewhere", within=30)
    stop = "cibadmin --query --xpath \"//lrm_rsc_op[@operation_key='r1_stop_0']\""
    c.wait(lambda: c.attempt("n1", stop).status == 0, "the stop of the connection waits for its monitor", within=15)
