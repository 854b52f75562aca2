"""A failure that is reported during a start, a reload, a promotion or a demotion leads to one recovery.

Situation: a script reports a failure during each of these, and during a start that then fails, or is cleaned up.
Right result: the instance is stopped and started once, and no later start inherits the report.
Rules: EXEC-13.
"""

NOT_UNDER_PACEMAKER = "Pacemaker answers a reported failure, but does nothing"
TOKEN = 15
SECONDS = 100
CONFIG = """
node 1: n1 utilization memory=8 attributes zone=a
node 2: n2 utilization memory=8 attributes zone=a
node 3: n3 utilization memory=8 attributes zone=b
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
property placement-strategy=balanced
primitive web ocf:drill:Trace params level=1 op monitor interval=5s utilization memory=1 meta target-role=Stopped
primitive db ocf:drill:Trace op monitor interval=5s op monitor interval=4s role=Promoted utilization memory=1
clone dbs db meta promotable=true
location web-home web 100: n2
op_defaults timeout=90s
"""


def report_during(c, node, service, action, command):
    c.mark()
    c.hold(node, service, action)
    c.run(node, command)
    c.wait(f"{node} {service} {action} begins", f"{service} gets no {action}")
    c.run("n3", f"timeout 15 crm_resource --fail --resource {service} --node {node}")
    c.mark()


def steps(c):
    c.start(db="n1 n2 n3")
    for node, service, action, command in (
        ("n2", "web", "start", "pengine resource start web"),
        ("n2", "web", "reload-agent", "pengine resource param web level 2"),
        ("n1", "db", "promote", "attrd_updater --name master-db --update 10"),
        ("n1", "db", "demote", "attrd_updater --node n2 --name master-db --update 20"),
    ):
        report_during(c, node, service, action, command)
        c.release(node, service, action)
        c.wait(f"{node} {service} stop done", f"the failure reported during {action} leads to no stop", within=20)
        c.wait(lambda n=node, s=service: n in c.where(s), f"{service} stays down after {action}", within=20)
        c.settle()
        stops = len(c.seen(f"n. {service} stop done"))
        c.expect(stops == 1, f"the failure reported during {action} leads to {stops} stops")
        c.run("n3", f"pengine resource cleanup {service}")
        c.watch(2)
    for disturbance in ("failure", "refresh"):
        c.run("n3", "pengine resource stop web --wait")
        report_during(c, "n2", "web", "start", "pengine resource start web")
        if disturbance == "failure":
            c.make_fail("n2", "web", "start")
        else:
            c.attempt("n3", "timeout 5 pengine resource refresh web")
        c.release("n2", "web", "start")
        c.settle()
        if disturbance == "failure":
            c.make_work("n2", "web", "start")
        c.run("n3", "pengine resource stop web --wait")
        c.run("n3", "pengine resource cleanup web --wait")
        c.mark()
        c.forbid("n2 web stop begins", f"a later start inherits the report after a {disturbance}")
        c.run("n3", "pengine resource start web --wait")
        c.watch(3)
        c.mark()
