"""A lost node that only gives its vote holds up no recovery.

Situation: n3 is a small machine at a third site. It has none of the software, so web is banned from it and never probed
there. That site loses power, and so does the fence device of n3. Then web crashes on n1.
Right result: web is restarted, because it can't be on n3.
Rules: STON-51.
"""

SECONDS = 80
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2"
primitive far-power stonith:fence_drill params pcmk_host_list=n3 label=far
primitive web ocf:drill:Trace op monitor interval=2s
location web-home web 100: n1
location witness web resource-discovery=never -inf: n3
"""


def steps(c):
    c.start(web="n1")
    c.may_fence("n3")
    c.set_device("far", "fails")
    c.power_off("n3")
    c.wait("n. fence far reboot n3 fails", "nobody tries to fence n3")
    c.crash("n1", "web")
    c.wait("n[12] web start done", "web is not restarted", within=45)
