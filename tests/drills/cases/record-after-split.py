"""A split adds no outage of the services that have run all the time.

Situation: the coordinator has the connection of r1, is cut off, and is fenced. far runs on r1, and web on another
node. The fenced node returns, and coordinates again because the other daemons restart. Then web is restarted.
Right result: the only outage is that restart, and the only lost node is the fenced one.
Rules: NODE-100 (the record).
"""

import json

NOT_UNDER_PACEMAKER = "it is about a command of pengine"
CANNOT_BEAR = {"crash": "the drill restarts daemons itself"}
REMOTES = 1
SECONDS = 70
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3 r1"
primitive r1 ocf:pacemaker:remote op monitor interval=5s timeout=15s
primitive web ocf:drill:Trace op monitor interval=5s
primitive far ocf:drill:Trace op monitor interval=5s
location far-home far 100: r1
location web-home web 100: n3
location r1-home r1 100: n1
"""


def let_n1_coordinate(c):
    for _ in range(2):
        if (coordinator := c.coordinator_first()[0]) != "n1":
            c.crash_daemon(coordinator)
    c.expect(c.coordinator_first()[0] == "n1", "n1 does not coordinate")
    c.settle()


def steps(c):
    c.start(web="n3", far="r1")
    let_n1_coordinate(c)
    c.forbid(".. (web|far) stop begins", "a service is disturbed")
    c.set_device("power", "hangs")
    c.may_fence("n1")
    c.cut_link("n1")
    c.wait("n. fence power reboot n1 begins", "n1 is not fenced")
    c.watch(5)
    c.set_device("power", "works")
    c.wait("n1 machine off by-device", "n1 is not fenced")
    c.wait(lambda: c.host_of("r1") in ("n2", "n3"), "no other node connects to r1")
    c.boot("n1")
    c.start_daemon("n1")
    c.wait_online(*c.nodes)
    let_n1_coordinate(c)

    c.mark()
    c.run("n1", "pengine resource restart web --wait")
    c.settle()
    events = json.loads(c.run("n1", "pengine history --incidents --changes --output-as json"))["events"]
    outages = [(found["service"], found["is_after_failure"]) for event in events for found in event["outages"]]
    lost = {cause["node"] for event in events for cause in event["causes"] if cause["kind"] == "node_lost"}
    history = c.run("n1", "pengine history")
    c.expect(outages == [("web", False)] and lost == {"n1"}, f"outages {outages}, lost nodes {lost}: {history}")
