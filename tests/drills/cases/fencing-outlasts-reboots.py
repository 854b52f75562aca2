"""A node gets its storage back although all who fenced it have rebooted.

Situation: the daemon of n3 is killed and stays away, so n3 is cut off from storage. Then n1 and n2 lose their power.
The daemon of n3 starts again before they are back.
Right result: n3 is unfenced once, before web returns to it.
Rules: STON-36 (nodes keep on disk whose daemons were fenced), NODE-51 (the next daemon continues from its memo).
"""

SECONDS = 60
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive disk stonith:fence_drill params pcmk_host_list="n1 n2 n3" label=disk cuts=storage meta provides=unfencing
primitive web ocf:drill:Trace op monitor interval=5s
location web-home web 100: n1
property stonith-action=off
"""


def steps(c):
    c.start(web="n1")
    c.may_fence("n3")
    c.signal("n3", "KILL")
    c.wait_ended("n3")
    c.wait("n3 storage off", "n3 is not fenced")
    c.settle()

    c.power_off("n1", "n2")
    c.mark()
    c.wait(lambda: c.attempt("n3", "corosync-quorumtool").status != 0, "n3 keeps its quorum")
    c.start_daemon("n3")
    c.wait_online("n3")
    c.boot("n1", "n2")
    c.start_daemon("n1", "n2")
    c.wait_online(*c.nodes)
    c.wait_running("web", "n1")
    c.settle()
    c.admin("n1", "resource move web n3")
    c.wait("n3 web start begins", "web does not move to n3")
    count = len(c.seen("n3 storage on"))
    c.expect(count == 1, f"n3 is unfenced {count} times before web starts there")
