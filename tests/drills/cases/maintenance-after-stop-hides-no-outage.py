"""An administrator's maintenance is not taken for that of an earlier 'pengine cluster stop'.

Situation: the maintenance of that command was ended by hand. Later the administrator begins another one while web runs.
Then the node with all resources loses power, and returns.
Right result: the status doesn't say that the command has stopped web. The incident is not over while web is down.
"""

NOT_UNDER_PACEMAKER = "it has no incidents"
NODES = 2
SECONDS = 60
AGENTS = {"Note": "#!/bin/sh\nprintenv CRM_alert_incident_json >>/srv/told\n"}
CONFIG = """
node 1: n1
node 2: n2
primitive power stonith:fence_drill params pcmk_host_list="n1 n2"
primitive web ocf:drill:Trace op monitor interval=5s
location web-home web 100: n2
location power-home power 100: n2
"""
HOLD = """cibadmin --modify --xml-text '<cluster_property_set id="cib-bootstrap-options">
<nvpair id="pengine-cluster-stop-maintenance-mode" name="maintenance-mode" value="true"/></cluster_property_set>'"""


def steps(c):
    c.start(web="n2")
    c.run("n1", "install -m 666 /dev/null /srv/told")
    c.admin("n1", "configure alert ops /usr/lib/ocf/resource.d/drill/Note meta incidents=true incident-delay=2s to ops")
    c.run("n1", HOLD)
    c.run("n1", "pengine property maintenance-mode=false")
    c.settle()
    c.run("n1", "pengine property maintenance-mode=true")
    c.settle()

    c.may_fence("n2")
    c.power_off("n2")
    c.wait(lambda: "Incident" in c.read("told"), "the loss of n2 is not reported")
    c.boot("n2")
    c.start_daemon("n2")
    c.wait_online(*c.nodes)
    c.settle()
    c.watch(6)
    c.expect(not c.where("web"), "web starts during the maintenance")
    c.run("n1", "cut -c 1-220 /srv/told")
    status = " ".join(c.attempt("n1", "pengine status").output.split())
    c.expect("cluster stop" not in status, f"the outage counts as a stop on purpose: {status}")
    told = c.read("told")
    c.expect(told.count('"firing"') > told.count('"resolved"'), f"no incident is open while web is down: {told}")
