"""A reboot through power and storage does not give the storage back.

Situation: one level has a device that cuts off storage and unfences, and one for power. n2 loses its network.
Right result: off on both devices, and on only for the power.
Rules: STON-25 (a reboot leaves out on for a device that unfences), STON-34 (nodes are unfenced before services start).
"""

CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive disk stonith:fence_drill params pcmk_host_list="n1 n2 n3" label=disk cuts=storage meta provides=unfencing
fencing_topology n2: disk,power
primitive web ocf:drill:Trace op monitor interval=5s
location web-home web 100: n2
"""


def steps(c):
    c.boot(*c.nodes)
    c.start_daemon(*c.nodes)
    c.wait("n2 web start begins", "web does not start", within=120)
    c.expect(c.seen("n2 storage on"), "web starts before n2 is unfenced")
    c.settle()

    c.mark()
    c.may_fence("n2")
    c.cut_link("n2")
    c.wait("n[13] web start done", "web does not start elsewhere")
    c.settle()
    calls = c.seen("n[13] fence (?P<part>.*) n2 done")
    c.expect(calls == ["disk off", "power off", "power on"], f"wrong calls: {calls}")
