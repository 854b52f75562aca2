"""A cluster that 'pengine cluster stop' has left is quiet after a reboot, but only while nothing runs.

Situation: the drill sets the options as that command does, and the machines reboot, n2 later than n1. Then somebody
starts a service by hand on both nodes.
Right result: nothing starts, and nobody is fenced. The status advises 'cluster start', and there is no incident until
a probe finds that service twice.
"""

NODES = 2
SECONDS = 70
AGENTS = {"Note": "#!/bin/sh\nprintenv CRM_alert_incident_json >>/srv/told\n"}
CONFIG = """
node 1: n1
node 2: n2
primitive power stonith:fence_drill params pcmk_host_list="n1 n2"
primitive web ocf:drill:Trace op monitor interval=5s
primitive cache ocf:drill:Trace op monitor interval=5s
primitive twice ocf:heartbeat:Dummy op monitor interval=5s
clone caches cache
order cache-first Mandatory: caches web
location web-home web 100: n1
"""
HOLD = """cibadmin --modify --xml-text '<cluster_property_set id="cib-bootstrap-options">
<nvpair id="pengine-cluster-stop-maintenance-mode" name="maintenance-mode" value="true"/></cluster_property_set>'"""


def steps(c):
    c.start(web="n1", cache="n1 n2")
    c.run("n1", "install -m 666 /dev/null /srv/told")
    if not c.under_pacemaker:  # it has no incidents
        agent = "/usr/lib/ocf/resource.d/drill/Note"
        c.admin("n1", f"configure alert ops {agent} meta incidents=true incident-delay=2s to ops")
    c.run("n1", "crm_attribute --name stop-all-resources --update true && crm_resource --wait")
    c.wait_running("cache")
    c.settle()
    c.run("n1", f"{HOLD} && crm_attribute --name stop-all-resources --delete")
    c.forbid("n. (web|cache) start begins", "a service starts")
    for node in c.nodes:
        c.stop_daemon(node)
    c.power_off(*c.nodes)
    for node in c.nodes:
        c.boot(node)
        c.start_daemon(node)
        c.watch(8)
    c.wait_online(*c.nodes)
    c.settle()
    if c.under_pacemaker:
        return
    status = " ".join(c.attempt("n2", "pengine status").output.split())
    c.expect("pengine cluster start" in status and "maintenance-mode=false" not in status, f"the status is: {status}")
    c.expect(not c.read("told"), f"there is an incident: {c.read('told')}")

    for node in c.nodes:
        c.run(node, "OCF_ROOT=/usr/lib/ocf OCF_RESOURCE_INSTANCE=twice /usr/lib/ocf/resource.d/heartbeat/Dummy start")
    c.run("n1", "crm_resource --refresh --resource twice")
    c.wait(lambda: "twice" in c.read("told"), "a service that runs twice is not reported", within=40)
