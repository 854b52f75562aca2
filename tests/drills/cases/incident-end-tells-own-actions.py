"""The notice of an incident's end has its recovery, and nothing that came later.

Situation: web crashes, and its start takes a while. After the recovery, but before that notice is due, db is restarted
by a command, and mail crashes.
Right result: the notice about web has the downtime of web alone. That about mail has the downtime of mail alone.
"""

import json

NOT_UNDER_PACEMAKER = "it has no incidents"
NODES = 2
SECONDS = 75
AGENTS = {"Note": "#!/bin/sh\nprintenv CRM_alert_incident_json >>/srv/told\n"}
CONFIG = """
node 1: n1
node 2: n2
primitive power stonith:fence_drill params pcmk_host_list="n1 n2"
primitive web ocf:drill:Trace op monitor interval=1s op start timeout=90s
primitive db ocf:drill:Trace op monitor interval=5s
primitive mail ocf:drill:Trace op monitor interval=1s
location web-home web 100: n1
location mail-home mail 100: n2
"""
SERVICES = ("web", "db", "mail")


def notice(c, summary):
    notices = map(json.loads, c.read("told").splitlines())
    return next((found for found in notices if found["summary"].endswith(summary)), None)


def steps(c):
    c.start(web="n1", mail="n2")
    c.run("n1", "install -m 666 /dev/null /srv/told")
    c.admin(
        "n1", "configure alert ops /usr/lib/ocf/resource.d/drill/Note meta incidents=true incident-delay=16s to ops"
    )
    c.watch(7)
    c.hold("n1", "web", "start")
    c.crash("n1", "web")
    c.wait(lambda: notice(c, "Incident: web"), "the crash of web is not reported")
    c.release("n1", "web", "start")
    c.wait("n1 web start done", "web is not recovered")
    c.watch(9)
    c.run("n1", "pengine resource restart db --wait")
    c.crash("n2", "mail")
    for service in ("web", "mail"):
        summary = f"Resolved: {service}"
        c.wait(lambda summary=summary: notice(c, summary), f"the end of the incident of {service} is not reported")
        outcome = notice(c, summary)["outcome"] or ""
        named = [name for name in SERVICES if name in outcome]
        c.expect(named == [service], f"the notice about {service} says: {outcome}")
