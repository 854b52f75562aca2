"""The status follows votes that corosync-quorumtool has set.

Situation: corosync-quorumtool gives n3 three votes. Then n3 leaves, and its corosync stops.
Right result: the status says that the quorum depends on n3. Without n3, it gives the same sums as corosync.
Rules: NODE-99.
"""

NOT_UNDER_PACEMAKER = "its status says nothing about votes"
SECONDS = 60
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive web ocf:drill:Trace op monitor interval=5s
location web-home web 100: n1
"""


def status(c):
    return " ".join(c.ask("n1", "pengine status").output.split())


def steps(c):
    c.start(web="n1")
    c.run("n3", f"corosync-quorumtool -v 3 -n {c.dress.node_id('n3')}")
    c.wait(lambda: "Total votes:      5" in c.ask("n1", "corosync-quorumtool").output, "corosync keeps its votes")
    is_told = c.happens(lambda: "would lose quorum if n3 failed" in status(c), within=35)
    c.attempt("n1", "corosync-quorumtool | grep -iE 'votes|expected|quorum:'")
    record = c.visible("n1", "corosync-votes")

    c.stop_daemon("n3")
    c.signal("n3", "TERM", "corosync")
    c.wait_running("web")
    has_sum = c.happens(lambda: "it has 2 of 5 votes, and needs 3" in status(c), within=15)
    c.attempt("n1", "pengine status")
    c.expect(is_told, f"the status doesn't say that the quorum depends on n3; the record is '{record}'")
    c.expect(has_sum, f"wrong sums: {status(c)}")
