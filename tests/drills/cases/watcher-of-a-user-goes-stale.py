"""A crm_mon that an ordinary user runs does not show an old state as the present one after a crash of the daemon.

Situation: the user hacluster keeps a status file on n3 with Pacemaker's crm_mon. That daemon crashes, and is restarted.
Then web is stopped.
Right result: the file no longer says that web runs.
Rules: IPC-5.
Rules: IPC-5.
"""

import re

NOT_UNDER_PACEMAKER = "Pacemaker fences a node whose controller has ended"
NEEDS = ["/usr/sbin/crm_mon"]
SECONDS = 70
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive web ocf:drill:Trace op monitor interval=5s
location web-home web 100: n2
"""
WATCHER = "/usr/sbin/crm_mon --daemonize --interval 2 --output-as=text --output-to=/tmp/status"


def crash_daemon(c, node):
    """Kill the daemon, and start it again after a second, as systemd does. Pacemaker fences the node instead."""
    if c.under_pacemaker:
        c.may_fence(node)
    c.signal(node, "KILL")
    c.wait_ended(node)
    if not c.under_pacemaker:
        c.watch(1)
        c.start_daemon(node)
        c.wait_online(*c.nodes)


def shows_web(c):
    c.watch(2)
    return re.search(r"web\s.*Started", c.run("n3", "cat /tmp/status").rpartition("Cluster Summary")[2])


def steps(c):
    c.start(web="n2")
    c.run("n3", f"setpriv --reuid hacluster --regid haclient --init-groups {WATCHER}")
    c.wait(lambda: shows_web(c), "the file does not show web", within=20)
    crash_daemon(c, "n3")
    c.admin("n1", "resource stop web")
    c.wait_running("web")
    c.wait(lambda: not shows_web(c), "the file still says that web runs", within=70)
