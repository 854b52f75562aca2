"""The stops on a fenced node outlast its daemon.

Situation: n2 is cut off from its storage. Its daemon is killed before it has stopped web, and is started again.
Right result: the new daemon stops web, although corosync has ended.
Rules: STON-50.
"""

NOT_UNDER_PACEMAKER = "Pacemaker leaves the resources of a fenced node running"
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive disks stonith:fence_drill params pcmk_host_list="n1 n2 n3" cuts=storage meta provides=unfencing
primitive web ocf:drill:Trace op monitor interval=5s
location home web 100: n2
property fencing-action=off
"""


def steps(c):
    c.start(web="n2")
    c.may_fence("n2")
    c.hold("n2", "web", "probe")
    c.mark()
    c.admin("n1", "node fence n2")
    c.wait("n2 web probe begins", "n2 does not look for web")
    c.signal("n2", "KILL")
    c.wait_ended("n2")
    c.release("n2", "web", "probe")
    c.start_daemon("n2")
    c.wait("n2 web stop done", "web is left running on n2")
