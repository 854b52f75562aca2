"""The notice of a requested fencing has the downtime from the power cut.

Situation: the node of web is fenced on request, long before corosync misses it.
Right result: the notice of the end has about the time from the power cut to the start on the other node.
"""

import json
import re
import time

NOT_UNDER_PACEMAKER = "it has no incidents"
NODES = 2
SECONDS = 50
AGENTS = {"Note": "#!/bin/sh\nprintenv CRM_alert_incident_json >>/srv/told\n"}
CONFIG = """
node 1: n1
node 2: n2
primitive power stonith:fence_drill params pcmk_host_list="n1 n2"
primitive web ocf:drill:Trace op monitor interval=5s meta resource-stickiness=1000
location web-home web 100: n2
location power-home power 100: n1
"""


def steps(c):
    c.start(web="n2")
    c.run("n1", "install -m 666 /dev/null /srv/told")
    c.admin("n1", "configure alert ops /usr/lib/ocf/resource.d/drill/Note meta incidents=true incident-delay=2s to ops")
    c.watch(7)
    c.may_fence("n2")
    c.launch("n1", "request", "stonith_admin --reboot n2")
    c.wait("n2 machine off by-device", "n2 is not fenced")
    cut = time.monotonic()
    c.wait("n1 web start done", "web does not start on n1")
    downtime = time.monotonic() - cut
    c.boot("n2")
    c.start_daemon("n2")
    c.wait(lambda: "Resolved" in c.read("told"), "the end of the incident is not reported")
    c.run("n1", "pengine history")
    outcome = json.loads(c.read("told").splitlines()[-1])["outcome"] or ""
    told = re.search(r"web.*?(\d+) ?s", outcome)
    c.expect(told and abs(int(told[1]) - downtime) < 6, f"web was down for {downtime:.0f} s, but it says: {outcome}")
