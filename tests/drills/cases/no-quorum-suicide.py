"""With no-quorum-policy=suicide, a node without quorum is fenced.

Situation: n1 and n3 lose power. n2 is left alone, with a fence device that can switch it off.
Right result: n2 uses that device on itself.
Rules: NODE-19 (a partition that lost quorum fences its own nodes).
"""

CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive web ocf:drill:Trace op monitor interval=5s
location web-home web 100: n2
property no-quorum-policy=suicide
"""


def steps(c):
    c.start(web="n2")
    c.may_fence(*c.nodes)
    c.power_off("n1", "n3")
    c.wait("n2 machine off by-device", "n2 is not fenced")
