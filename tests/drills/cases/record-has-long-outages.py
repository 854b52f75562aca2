"""The record has the outages during which no coordinator could write it, and no others.

Situation: the daemon of web's node is restarted. Then another node shuts down, and web's node loses power.
The other node returns. Finally both nodes shut down, and start again.
Right result: the restart is no incident. The loss of quorum is one, and both forms of the history have the length of
its outage. The shutdown counts as downtime, too.
Rules: NODE-100 (the record).
"""

import json

NOT_UNDER_PACEMAKER = "it is about a command of pengine"
CANNOT_BEAR = {"crash": "the drill restarts a daemon itself"}
SECONDS = 90
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive web ocf:drill:Trace op monitor interval=5s
location web-home web 100: n2
"""


def says(c, node, options, words):
    return words in " ".join(c.run(node, f"pengine history {options}").split())


def downtime(c, node):
    return json.loads(c.run(node, "pengine history --downtime --output-as json"))["services"]


def steps(c):
    c.start(web="n2")
    c.crash_daemon("n2")
    c.settle()
    coordinator = c.coordinator_first()[0]
    c.expect(not says(c, coordinator, "", "Incident") and not downtime(c, coordinator), "the restart is an incident")

    c.stop_daemon("n3")
    c.may_fence("n2")
    c.power_off("n2", "n3")
    c.wait(lambda: says(c, "n1", "", "n1 had no quorum"), "the loss of quorum is not recorded")
    c.watch(5)
    c.boot("n3")
    c.start_daemon("n3")
    c.wait("n[13] web start done", "web does not start again")
    c.settle()
    for options in ["", "--transitions"]:
        c.wait(lambda options=options: says(c, "n1", options, "web was back on"), f"'history {options}' has no length")
    after_failures = downtime(c, "n1")[0]["after_failures_ms"]
    c.expect(after_failures >= 5000, f"the outage is too short: {after_failures} ms")

    c.stop_daemon("n1")
    c.stop_daemon("n3")
    c.watch(5)
    c.mark()
    c.start_daemon("n1", "n3")
    c.wait("n[13] web start done", "web does not start after the shutdown")
    c.settle()

    def has_shutdown():
        web = downtime(c, "n1")[0]
        return not web["is_down"] and web["after_failures_ms"] + web["other_ms"] >= after_failures + 5000

    c.wait(has_shutdown, "the shutdown is not counted")
    c.expect(not downtime(c, "n1")[0]["is_lower_bound"], "the beginning of an outage is unknown")
