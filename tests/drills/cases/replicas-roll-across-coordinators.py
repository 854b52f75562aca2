"""Replicas are spread over zones, and restart one at a time, even if the coordinator leaves in the middle.

Situation: web has three replicas on five nodes in three zones, and gets a new parameter. While the first replica starts
again, the coordinator shuts down. Later the node of a replica goes into standby.
Right result: each zone has one replica. Each of them restarts once, at least two always serve, and nobody is fenced.
Rules: NODE-90, NODE-91, NODE-93.
"""

NOT_UNDER_PACEMAKER = "Pacemaker neither spreads replicas nor keeps a minimum of them"
NODES = 5
SECONDS = 50
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
node 4: n4
node 5: n5
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3 n4 n5"
primitive web ocf:drill:Trace params password=old op monitor interval=5s
clone webs web meta clone-max=3 spread-over=zone min-available=2 target-role=Stopped
op_defaults timeout=120s
"""


def fewest_serving(c, serving):
    fewest = len(serving)
    for line in c.seen("n. web (stop begins|start done)"):
        node = next(word for word in line.split() if word in ("n1", "n2", "n3", "n4", "n5"))
        serving = serving - {node} if "stop" in line else serving | {node}
        fewest = min(fewest, len(serving))
    return fewest


def steps(c):
    c.start()
    coordinator, first, second, third, fourth = c.coordinator_first()
    zones = {first: "east", second: "east", third: "north", fourth: "west", coordinator: "west"}
    for node, zone in zones.items():
        c.run(first, f"pengine node attribute set {node} zone={zone}")
    c.run(first, f"pengine node cordon {coordinator}")
    c.run(first, "pengine resource start webs --wait")
    c.settle()
    serving = set(c.where("web"))
    c.expect(sorted(zones[node] for node in serving) == ["east", "north", "west"], f"web runs on {serving}")
    c.expect(coordinator not in serving, "the cordoned node has got a replica")

    c.mark()
    for node in serving:
        c.hold(node, "web", "start")
    c.run(first, "pengine configure set web.password=new")
    c.wait("n. web start begins", "no replica restarts")
    c.signal(coordinator, "TERM")
    c.watch(3)
    for node in serving:
        c.release(node, "web", "start")
    c.wait_ended(coordinator)
    c.wait(lambda: len(c.seen("n. web start done")) >= 3, "not all replicas restart")
    c.settle()
    c.expect(
        len(c.seen("n. web stop begins")) == 3 and set(c.where("web")) == serving,
        "a replica has moved, or restarted twice",
    )
    c.expect(fewest_serving(c, serving) == 2, "fewer than two replicas have served")

    c.mark()
    drained, spare = (first, second) if first in serving else (second, first)
    c.run(first, f"pengine node standby {drained} --wait")
    c.wait_running("web", *sorted(serving - {drained} | {spare}))
    c.expect(fewest_serving(c, serving) == 3, "the replica has stopped before its replacement has started")
