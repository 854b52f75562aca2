"""If the source of a live migration is lost, the service is stopped on its target.

Situation: guest migrates from a node that is not the coordinator. That node loses power before migrate_to has ended.
Right result: guest, which may have arrived, is stopped on the target before it starts anywhere.
Rules: EXEC-11 (a pending migrate_to is recorded), NODE-32 (the coordinator does not wait for actions on a lost node).
"""

CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive guest ocf:drill:Trace meta allow-migrate=true
op_defaults timeout=600s
"""


def steps(c):
    c.start()
    coordinator, source, target = c.coordinator_first()
    c.admin(coordinator, f"configure location guest-home guest 100: {source}")
    c.wait_running("guest", source)
    c.settle()
    c.hold(source, "guest", "migrate_to")
    c.mark()
    c.admin(coordinator, f"resource move guest {target}")
    c.wait(f"{source} guest migrate_to begins", "guest does not migrate")
    c.watch(2)
    c.may_fence(source)
    c.power_off(source)
    c.wait("n. guest start done", "guest is not recovered")
    actions = c.seen("(?P<part>n. guest (start|stop)) done")
    c.expect(actions == [f"{target} guest stop", f"{target} guest start"], f"wrong actions: {actions}")
