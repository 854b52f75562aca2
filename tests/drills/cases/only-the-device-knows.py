"""A node gets its storage back although nobody has heard that it was fenced.

Situation: the link of n3 is cut. n1 and n2 lose their power after the device has cut n3 off from storage, but before
it has reported that. n1 boots again, and the link is mended.
Right result: n3 is unfenced once, before web returns to it.
Rules: STON-36 (after a join the cluster asks the device for the status of each unfenced node).
"""

SECONDS = 50
NOT_UNDER_PACEMAKER = "it starts web on n3 without its storage"
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive disk stonith:fence_drill params pcmk_host_list="n1 n2 n3" label=disk cuts=storage after=4 \
  pcmk_status_action=status meta provides=unfencing
primitive web ocf:drill:Trace op monitor interval=5s
location web-home web 100: n3
property stonith-action=off
"""


def steps(c):
    c.start(web="n3")
    c.may_fence("n3")
    c.cut_link("n3")
    c.wait("n3 storage off", "n3 is not fenced")
    c.power_off("n1", "n2")
    c.expect(not c.seen("fence disk off n3 done"), "the device was faster than the power cut")
    c.wait(lambda: not c.where("web"), "n3 keeps web without quorum")

    c.mark()
    c.may_fence("n2")
    c.boot("n1", corosync=False)
    c.launch("n1", "corosync", "corosync -f")
    c.wait(lambda: "Nodes:" in c.attempt("n1", "corosync-quorumtool").output, "corosync does not start")
    c.start_daemon("n1")
    c.wait_online("n1")
    c.mend_link("n3")
    c.wait("n3 web start begins", "web does not return to n3")
    c.expect(c.seen("n3 storage on"), "web starts on n3 without its storage")
    c.wait_online("n1", "n3")
    c.settle()
    count = len(c.seen("n3 storage on"))
    c.expect(count == 1, f"n3 is unfenced {count} times")
