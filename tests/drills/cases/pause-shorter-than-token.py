"""A pause that corosync tolerates gets nobody fenced.

Situation: corosync's token has 30 s, as is usual for virtual machines. n3 stands still for 26 s, twice.
Right result: all nodes stay online, and web is not touched.
Rules: NODE-43 (the daemon takes no node for failed because of corosync's pause).
"""

TOKEN = 30
SECONDS = 130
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
    c.forbid("n. web stop begins", "web is stopped")
    for _ in range(2):
        c.signal("n3", "STOP", "corosync")
        c.signal("n3", "STOP")
        c.watch(26)
        c.signal("n3", "CONT", "corosync")
        c.signal("n3", "CONT")
        c.watch(TOKEN)
    c.wait_online(*c.nodes)
