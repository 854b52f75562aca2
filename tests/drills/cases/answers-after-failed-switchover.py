"""Alerts, status and history stay true through a failed switchover, restarts of the daemons and a split.

Situation: a promotion fails, and the former primary and its address take long to come back. All daemons restart. A node
has a short standby. Then the coordinator is cut off.
Right result: the incident ends only when the address runs. status still names the failed promotion. The isolated node
says whose view it reports, and history doesn't blame the standby for the failover.
"""

NOT_UNDER_PACEMAKER = "it is about the commands of pengine"
SECONDS = 60
AGENTS = {"Note": '#!/bin/sh\necho "$CRM_alert_incident_text" >>/srv/told\n'}
CANNOT_BEAR = {"crash": "the drill needs the coordinator to stay the same"}
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive db ocf:drill:Trace op monitor interval=3s role=Promoted op monitor interval=4s role=Unpromoted
primitive address ocf:drill:Trace op monitor interval=5s
clone dbs db meta promotable=true
colocation with-primary inf: address dbs:Promoted
order primary-first Mandatory: dbs:promote address:start
op_defaults timeout=90s
"""


def fail_switchover(c):
    c.mark()
    c.make_fail("n2", "db", "promote")
    slow = (("db", "promote"), ("address", "start"))
    for service, action in slow:
        c.hold("n1", service, action)
    c.run("n1", "crm_attribute --node n2 --name master-db --update 200")
    for service, action in slow:
        c.wait(f"n1 {service} {action} begins", f"{service} does not come back")
        c.watch(5)
        c.expect("Resolved" not in c.read("told"), f"the all-clear comes before {service}: {c.read('told')}")
        c.release("n1", service, action)
    c.wait_running("address", "n1")
    c.wait(lambda: "Resolved" in c.read("told"), "there is no all-clear")
    for words in ("db has no primary", "The primary of db was back on n1", "address was back on n1"):
        c.expect(words in c.read("told"), f"the messages don't say that {words}: {c.read('told')}")


def cut_off_coordinator(c):
    coordinator, other, _ = c.coordinator_first()
    c.admin(other, "node standby n3 --wait")
    c.admin(other, "node online n3 --wait")
    c.may_fence(coordinator)
    c.set_device("power", "fails")
    c.cut_link(coordinator)
    c.wait(lambda: f"the view of {coordinator}" in c.read("told"), "the isolated node does not name itself")
    history = c.run(other, "pengine history --transitions")
    causes = [line for line in history.splitlines() if f"{coordinator} is lost" in line]
    c.expect(causes and not any("standby" in line for line in causes), f"history says: {history}")


def steps(c):
    c.start(db="n1 n2 n3")
    c.run("n1", "crm_attribute --node n1 --name master-db --update 100")
    c.wait_running("address", "n1")
    c.run("n1", "install -m 666 /dev/null /srv/told")
    c.admin("n1", "configure alert ops /usr/lib/ocf/resource.d/drill/Note meta incidents=true incident-delay=1s to ops")
    c.watch(6)
    fail_switchover(c)
    c.run("n1", "crm_attribute --node n2 --name master-db --update 50")
    for node in c.nodes:
        c.crash_daemon(node)
        c.settle()
    status = c.run("n1", "pengine status")
    c.expect("pengine resource cleanup" in status and "no problems" not in status, f"status says: {status}")
    cut_off_coordinator(c)
