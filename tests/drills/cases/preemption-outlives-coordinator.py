"""A failover that needs room stops one victim, even if the coordinator crashes and the winner is refreshed.

Situation: three full nodes. The one with the important vm loses power. While a victim stops, the coordinator's daemon
crashes. While vm starts, somebody refreshes it. Under Pacemaker, which would fence the coordinator, nothing crashes.
Right result: vm starts after the victim has stopped, no node is overfilled, and the bystander keeps running.
Rules: NODE-70, NODE-90, NODE-92.
"""

SECONDS = 60
CONFIG = """
node 1: n1 utilization memory=4
node 2: n2 utilization memory=4
node 3: n3 utilization memory=4
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive vm ocf:drill:Trace op monitor interval=5s utilization memory=4 meta priority=10
primitive job ocf:drill:Trace op monitor interval=5s utilization memory=4
primitive batch ocf:drill:Trace op monitor interval=5s utilization memory=4
property placement-strategy=utilization
rsc_defaults resource-stickiness=100
op_defaults timeout=120s
"""


def steps(c):
    c.start()
    (lost,) = c.where("vm")
    homes = {c.where(service)[0]: service for service in ("job", "batch")}
    for node, service in homes.items():
        c.hold(node, service, "stop")
        c.hold(node, "vm", "start")
    c.may_fence(lost)
    c.power_off(lost)
    c.wait("n. (job|batch) stop begins", "nothing makes room")
    c.wait(f"n. fence power reboot {lost} done", "the lost node is not fenced")
    if not c.under_pacemaker:
        coordinator = c.coordinator_first()[0]
        c.signal(coordinator, "KILL")
        c.wait_ended(coordinator)
        c.watch(1)
        c.start_daemon(coordinator)
        c.wait_online(*homes)
    c.watch(3)
    c.expect(not c.seen("n. vm start begins"), "vm starts on a full node")
    for node, service in homes.items():
        c.release(node, service, "stop")
    c.wait("n. vm start begins", "vm does not start")
    c.launch(next(iter(homes)), "refresh", "crm_resource --refresh --resource vm")
    c.watch(5)
    for node in homes:
        c.release(node, "vm", "start")
    c.wait(lambda: c.where("vm"), "vm does not run")
    c.settle()
    steps = c.seen("n. (?P<part>(vm|job|batch) (start|stop)) done")
    if not c.under_pacemaker:  # Pacemaker also moves the bystander
        c.expect(steps in (["job stop", "vm start"], ["batch stop", "vm start"]), f"wrong steps: {steps}")
    running = [node for service in ("vm", "job", "batch") for node in c.where(service)]
    c.expect(sorted(running) == sorted(homes), f"the services run on {running}")
