"""A standby takes effect at once, however often it was switched before.

Situation: a script tests the failover. It puts the node of web into standby with crm_attribute, waits for the move,
takes the node back, and waits five seconds. It does that seven times.
Right result: each move takes less than ten seconds.
Rules: EXEC-34.
"""

import time

SECONDS = 120
CANNOT_BEAR = {"crash": "the pause would count as the time of a move"}
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive web ocf:drill:Trace op monitor interval=5s
location web-home web 100: n2
location web-spare web 50: n1
location power-home power 100: n3
"""


def steps(c):
    c.start(web="n2")
    seconds = []
    for _ in range(7):
        for value, node in (("on", "n1"), ("off", "n2")):
            began = time.monotonic()
            c.run("n3", f"crm_attribute --node n2 --name standby --update {value}")
            c.wait_running("web", node, within=90)
            seconds.append(round(time.monotonic() - began))
        c.watch(5)
    c.expect(max(seconds) < 10, f"the moves take {seconds} s")
