"""A fencing level can name a device that is cloned.

Situation: the only level for n2 names the primitive of a cloned fence device. n2 loses power.
Right result: n2 is fenced, and web starts elsewhere.
Rules: STON-16 (a cloned device has the id of its primitive).
"""

CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
clone powers power
fencing_topology n2: power
primitive web ocf:drill:Trace op monitor interval=5s
location web-home web 100: n2
"""


def steps(c):
    c.start(web="n2")
    c.may_fence("n2")
    c.power_off("n2")
    c.wait("n. fence power reboot n2 done", "n2 is not fenced")
    c.wait("n[13] web start done", "web does not start elsewhere")
