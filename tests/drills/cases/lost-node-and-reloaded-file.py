"""A lost node must still be fenced after a file that names no nodes is read again.

Situation: the daemon of n2 is killed, web goes on there, and fencing fails. The file of --cib gets one more line,
and the daemon of n1 gets SIGHUP.
Right result: web starts nowhere else until n2 is fenced.
Rules: NODE-4 (a new configuration makes no lost node clean), STON-4 (failed fencing is tried again).
"""

NOT_UNDER_PACEMAKER = "Pacemaker has no --cib"
SECONDS = 70
CONFIG = """
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive web ocf:drill:Trace op monitor interval=5s
location web-home web 100: n2
"""


def steps(c):
    c.start(web="n2")
    c.may_fence("n2")
    c.set_device("power", "fails")
    c.signal("n2", "KILL")
    c.wait("n. fence power reboot n2 fails", "nobody tries to fence n2")
    c.write("config.crm", CONFIG + "rsc_defaults resource-stickiness=1\n")
    c.signal("n1", "HUP")
    c.watch(20)
    c.set_device("power", "works")
    c.wait("n[13] web start done", "web stays down although fencing works again", within=120)
