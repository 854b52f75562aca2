"""A failure that is reported during a start is not lost with the coordinator.

Situation: web starts slowly on another node, and a script reports that it has failed. Before the start ends, the
coordinator's daemon crashes. The second time, the coordinator loses power.
Right result: each time web is stopped and started again.
Rules: EXEC-13.
"""

NOT_UNDER_PACEMAKER = "Pacemaker answers a reported failure, but does nothing"
SECONDS = 80
CONFIG = """
node 1: n1 utilization memory=8 attributes zone=a
node 2: n2 utilization memory=8 attributes zone=a
node 3: n3 utilization memory=8 attributes zone=b
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
property placement-strategy=balanced
primitive web ocf:drill:Trace op monitor interval=5s utilization memory=1 meta target-role=Stopped
op_defaults timeout=120s
"""


def steps(c):
    c.start()
    lost = []
    for event in ("crash", "power loss"):
        coordinator, node, _ = c.coordinator_first()
        c.mark()
        c.hold(node, "web", "start")
        c.run(node, f"pengine resource move web {node} && pengine resource start web")
        c.wait(f"{node} web start begins", "web does not start")
        c.run(node, f"timeout 15 crm_resource --fail --resource web --node {node}")
        if event == "crash":
            c.crash_daemon(coordinator)
        else:
            c.may_fence(coordinator)
            c.power_off(coordinator)
            c.wait(f"n. fence power reboot {coordinator} done", "the coordinator is not fenced")
        c.watch(3)
        c.release(node, "web", "start")
        if not c.happens(f"{node} web stop done", within=20):
            lost.append(event)
        c.attempt(node, "pengine resource failcount web")
        c.run(node, "pengine resource stop web --wait && pengine resource cleanup web")
    c.expect(not lost, f"an accepted report is lost after the coordinator's {' and '.join(lost)}")
