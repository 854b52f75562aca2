"""The second node of a pair doesn't use a SAN switch that can't tell whether it was fenced first.

Situation: two nodes are fenced by a SAN switch whose agent has no status. Their link is cut. n1 wins, and n2 stays on.
Later n1 really loses power.
Right result: in the split, n1 keeps its storage, and runs web. After the power loss, n2 says why it doesn't fence, and
takes over when a person confirms that n1 is off.
Rules: STON-48.
"""

NOT_UNDER_PACEMAKER = "Pacemaker's nodes fence each other"
NODES = 2
TOKEN = 3
SECONDS = 110
CONFIG = """
node 1: n1
node 2: n2
primitive disk stonith:fence_drill params pcmk_host_list="n1 n2" cuts=storage meta provides=unfencing
primitive web ocf:drill:Trace op monitor interval=5s
location web-home web 100: n2
property stonith-action=off
"""


def steps(c):
    c.start(web="n2")
    c.may_fence("n2")
    c.cut_link("n2")
    c.wait("n1 web start done", "n1 does not take over")
    c.watch(20)

    c.power_off("n2")
    c.boot("n2")
    c.start_daemon("n2")
    c.wait_online("n1", "n2")
    c.admin("n1", "resource move web n1")
    c.settle()
    c.mark()
    c.power_off("n1")
    c.wait(lambda: "has no action 'status'" in c.attempt("n2", "pengine status").output, "n2 doesn't say why it waits")
    c.admin("n2", "node confirm-off n1 --yes")
    c.wait("n2 web start done", "n2 does not take over")
