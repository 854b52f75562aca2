"""A resource that is removed while its node is away is stopped when the node returns.

Situation: fencing is off, and web runs on n2. Corosync is killed there, so the daemon ends. n1 restarts its daemon,
which forgets what n2 ran, and removes web. n2 starts again, and is alone with its old configuration before it meets n1.
Right result: web is stopped on n2.
"""

NOT_UNDER_PACEMAKER = "Pacemaker forgets what it has started"
NODES = 2
CONFIG = """
node 1: n1
node 2: n2
primitive web ocf:drill:Trace op monitor interval=10s
location web-home web 100: n2
location web-only web -inf: n1
property stonith-enabled=false
"""


def steps(c):
    c.start(web="n2")
    c.signal("n2", "KILL", "corosync")
    c.wait_ended("n2")
    c.stop_daemon("n1")
    c.start_daemon("n1")
    c.wait_online("n1")
    c.run("n1", "pengine resource delete web --force")
    c.cut_link("n2")
    c.launch("n2", "corosync", "corosync -f")
    c.watch(3)
    c.start_daemon("n2")
    c.wait_online("n2")
    c.mend_link("n2")
    c.wait("n2 web stop done", "web goes on running, although it is not configured")
