"""While corosync waits for a lost node, an incident is sent once, and crmadmin still names the coordinator.

Situation: a service crashes. Before the message about it is due, a node that runs nothing loses power.
Right result: the message comes once, although the coordinator can't record that. Both crmadmin wait, and succeed.
Rules: IPC-17.
"""

NOT_UNDER_PACEMAKER = "it has no incidents"
NEEDS = ["/usr/sbin/crmadmin"]
TOKEN = 8
SECONDS = 45
AGENTS = {"Note": '#!/bin/sh\necho "$CRM_alert_incident_id $CRM_alert_desc" >>/srv/told\n'}
CANNOT_BEAR = {"crash": "the drill needs the coordinator to stay the same"}
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive web ocf:drill:Trace op monitor interval=1s
"""


def steps(c):
    c.start()
    coordinator, other, lost = c.coordinator_first()
    c.admin(other, f"configure location web-home web inf: {other}")
    c.wait_running("web", other)
    c.run(other, "install -m 666 /dev/null /srv/told")
    c.admin(
        other, "configure alert ops /usr/lib/ocf/resource.d/drill/Note meta incidents=true incident-delay=8s to ops"
    )
    c.watch(7)
    c.mark()
    c.crash(other, "web")
    c.wait(f"{other} web start done", "web is not recovered")
    c.watch(5)
    c.may_fence(lost)
    c.power_off(lost)
    for name, program in (("stock", "/usr/sbin/crmadmin"), ("own", "crmadmin")):
        c.launch(other, name, f"sh -c '{program} -D >/srv/{name}; echo status $? >>/srv/{name}'")
    c.wait(f"n. fence power reboot {lost} done", f"{lost} is not fenced")
    for name in ("stock", "own"):
        c.wait(lambda name=name: "status" in c.read(name), f"the {name} crmadmin does not end")
        c.expect(c.read(name).endswith(f"{coordinator}\nstatus 0\n"), f"the {name} crmadmin says: {c.read(name)}")
    c.wait(lambda: lost in c.read("told"), f"the loss of {lost} is not reported")
    told = c.read("told").splitlines()
    c.expect(sum("Incident" in line and "web" in line for line in told) == 1, f"the messages are {told}")
