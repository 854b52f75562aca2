"""A node that loses power is fenced once, and then its service starts elsewhere.

Situation: n2 runs web and loses power. Later it boots again.
Right result: one fencing, and only after it a start of web. When n2 is back, web returns.
Rules: NODE-1 (a lost node is fenced before its services start), STON-1 (only the device's success counts).
"""

CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3" after=2
primitive web ocf:drill:Trace op monitor interval=5s
location web-home web 100: n2
"""


def steps(c):
    c.start(web="n2")
    c.may_fence("n2")
    c.power_off("n2")
    c.wait("n[13] web start done", "web does not start elsewhere")
    c.settle()
    order = c.seen("n. (?P<part>fence .* done|web start begins)")
    c.expect(order == ["fence power reboot n2 done", "web start begins"], f"wrong steps: {order}")

    c.may_fence()
    c.boot("n2")
    c.start_daemon("n2")
    c.wait_running("web", "n2")
