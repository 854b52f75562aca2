"""A pair with a fencing delay still takes over, although its SAN switch has no status.

Situation: the device has a random delay. n2 runs web, and loses power.
Right result: n1 cuts it off from the storage after the delay, and runs web.
Rules: STON-48.
"""

NODES = 2
TOKEN = 3
SECONDS = 50
CONFIG = """
node 1: n1
node 2: n2
primitive disk stonith:fence_drill params pcmk_host_list="n1 n2" cuts=storage pcmk_delay_max=5s \\
    meta provides=unfencing
primitive web ocf:drill:Trace op monitor interval=5s
location web-home web 100: n2
property stonith-action=off
"""


def steps(c):
    c.start(web="n2")
    c.may_fence("n2")
    c.power_off("n2")
    c.wait("n1 web start done", "n1 does not take over", within=45)
