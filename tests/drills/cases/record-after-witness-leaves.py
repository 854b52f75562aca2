"""One of two nodes invents no outage when the only witness of a failover has left.

Situation: n1 loses power, and web moves to n2. n1 returns, and n2 shuts down. Then the daemon of n1 is restarted.
Right result: the record of n1 has the failover as n2 had it, and the move at the shutdown, also after the restart.
Rules: NODE-100 (the record).
"""

import json

NOT_UNDER_PACEMAKER = "it is about a command of pengine"
CANNOT_BEAR = {"crash": "the drill restarts a daemon itself"}
NODES = 2
SECONDS = 70
CONFIG = """
node 1: n1
node 2: n2
primitive power stonith:fence_drill params pcmk_host_list="n1 n2"
primitive web ocf:drill:Trace op monitor interval=5s meta resource-stickiness=1000
location web-home web 100: n1
"""


def outages(c, node):
    c.run(node, "pengine history")
    events = json.loads(c.run(node, "pengine history --incidents --changes --output-as json"))["events"]
    return [found for event in events for found in event["outages"]]


def steps(c):
    c.start(web="n1")
    c.may_fence("n1")
    c.power_off("n1")
    c.wait_running("web", "n2")
    c.boot("n1")
    c.start_daemon("n1")
    c.wait_online(*c.nodes)
    c.settle()
    failover = outages(c, "n2")
    c.expect(len(failover) == 1, f"n2 has the outages {failover}")

    c.stop_daemon("n2")
    c.wait_running("web", "n1")
    c.settle()
    alone = outages(c, "n1")
    c.expect(len(alone) == 2 and failover[0] in alone, f"n2 had {failover}, but n1 has {alone}")

    c.signal("n1", "KILL")
    c.wait_ended("n1")
    c.start_daemon("n1")
    c.wait_online("n1")
    c.settle()
    restarted = outages(c, "n1")
    c.expect(restarted == alone, f"the restart turns {alone} into {restarted}")
