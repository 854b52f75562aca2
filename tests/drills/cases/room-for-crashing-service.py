"""Healthy services are not restarted again and again to make room for one that dies right after each start.

Situation: the site has make-room=true, migration-threshold=1 and a failure-timeout. The node of the large service loses
power, which damages its data. So it starts anywhere, but its first monitor fails. It fits on a node only if a healthy
service gives way, and these can't migrate.
Right result: within 70 seconds, no healthy service is stopped more than twice, which is once for each node.
Rules: NODE-86.
"""

NOT_UNDER_PACEMAKER = "Pacemaker doesn't make room"
SECONDS = 110
CONFIG = """
node 1: n1 utilization memory=32
node 2: n2 utilization memory=32
node 3: n3 utilization memory=32
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive mail ocf:drill:Trace utilization memory=12 op monitor interval=5s
primitive wiki ocf:drill:Trace utilization memory=12 op monitor interval=5s
primitive shop ocf:drill:Trace utilization memory=24 op monitor interval=5s
location mail-home mail 10: n1
location wiki-home wiki 10: n2
location shop-home shop 10: n3
property placement-strategy=balanced make-room=true
rsc_defaults resource-stickiness=100 migration-threshold=1 failure-timeout=15s
"""


def steps(c):
    c.start(mail="n1", wiki="n2", shop="n3")
    for node in ("n1", "n2"):
        c.make_fail(node, "shop", "monitor")
    c.may_fence("n3")
    c.power_off("n3")
    c.wait("n[12] shop monitor fails", "no room is made")
    c.watch(70)
    stops = {service: len(c.seen(f"n. {service} stop begins")) for service in ("mail", "wiki")}
    c.expect(max(stops.values()) <= 2, f"healthy services are stopped again and again: {stops}")
    c.wait(lambda: c.where("mail") and c.where("wiki"), "a healthy service stays down")
