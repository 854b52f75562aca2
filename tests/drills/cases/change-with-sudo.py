"""The log of changes names the person behind sudo.

Situation: ann puts a node into standby with sudo.
Right result: the change is made with root's rights, and its entry has her name.
Rules: NODE-100.
"""

NOT_UNDER_PACEMAKER = "it has no log of changes"
NODES = 1
CONFIG = """
node 1: n1
primitive power stonith:fence_drill params pcmk_host_list="n1"
primitive web ocf:drill:Trace op monitor interval=5s
"""


def steps(c):
    c.start(web="n1")
    c.run("n1", "env SUDO_USER=ann pengine node standby n1")
    log = " ".join(c.ask("n1", "pengine configure log").output.split())
    c.expect("ann's sudo" in log, f"the log doesn't name ann: {log}")
