"""Each node knows the history of the whole cluster.

Situation: web moves, the coordinator leaves and comes back, and web moves again.
Right result: all nodes print the same history, with both moves.
"""

NOT_UNDER_PACEMAKER = "it is about a command of pengine"
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive web ocf:drill:Trace op monitor interval=5s
location web-home web 100: n2
"""


def steps(c):
    c.start(web="n2")
    c.run("n1", "pengine resource move web n3 --wait")
    first = c.coordinator_first()[0]
    c.stop_daemon(first)
    c.start_daemon(first)
    c.wait_online(*c.nodes)
    c.settle()
    c.run("n1", "pengine resource move web n1 --wait")
    c.settle()
    histories = {c.run(node, "pengine history --transitions") for node in c.nodes}
    c.expect(len(histories) == 1, f"the histories differ: {histories}")
    history = histories.pop()
    c.expect("move web from n2 to n3" in history and "to n1" in history, f"a move is missing: {history}")
