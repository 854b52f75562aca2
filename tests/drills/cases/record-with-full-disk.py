"""A full disk or a torn file on the coordinator loses no incident.

Situation: the coordinator's disk is full while web crashes. Later its record is cut in two, and its daemon crashes.
Another service dies four times right after its first monitor.
Right result: all nodes tell the crash at once, and again after the damage. The actions have each quick failure.
Rules: NODE-100 (the record), NODE-59.
"""

import json

NOT_UNDER_PACEMAKER = "it is about a command of pengine"
CANNOT_BEAR = {"crash": "the drill restarts a daemon itself"}
NODES = 2
SECONDS = 40
STATE = "/var/lib/pengine"
CONFIG = """
node 1: n1
node 2: n2
primitive power stonith:fence_drill params pcmk_host_list="n1 n2"
primitive web ocf:drill:Trace op monitor interval=2s
primitive frail ocf:drill:Frail op monitor interval=100ms meta target-role=Stopped
location web-home web 100: n2
"""
AGENTS = {
    "Frail": """#!/bin/sh
/usr/lib/ocf/resource.d/drill/Trace "$@" || exit
if [ "${OCF_RESKEY_CRM_meta_interval:-0}" != 0 ] && [ "$(wc -l </srv/deaths)" -lt 4 ]; then
    echo >>/srv/deaths
    rm /run/drill/frail.state
fi
"""
}


def all_have_outage(c):
    command = "pengine history --downtime --resource web --output-as json"
    answers = [json.loads(c.ask(node, command).output)["services"] for node in c.nodes]
    return all([(row["outages"], row["is_down"]) for row in rows] == [(1, False)] for rows in answers)


def steps(c):
    c.write("deaths", "")
    c.boot(*c.nodes)
    for node in c.nodes:
        c.run(node, f"mount -t tmpfs -o size=32m,mode=755 none {STATE}")
    c.start_daemon(*c.nodes)
    c.wait_online(*c.nodes)
    c.wait_running("web", "n2")
    c.settle()
    first = c.coordinator_first()[0]
    c.run(first, f"! cat /dev/zero >{STATE}/filling")
    c.mark()
    c.crash("n2", "web")
    c.wait("n2 web start done", "web is not restarted")
    c.wait(lambda: all_have_outage(c), "the history lacks the crash while the disk is full", within=15)
    c.run(first, f"rm {STATE}/filling")
    c.wait(lambda: c.ask(first, f"pengine history && grep outage {STATE}/record/*").status == 0, "it is not saved")

    c.signal(first, "STOP")
    c.run(first, f"cd {STATE}/record && truncate --size $(($(wc -c <record.jsonl) / 2)) record.jsonl")
    c.crash_daemon(first)
    c.wait(lambda: all_have_outage(c), "a torn file loses the crash")

    c.admin("n1", "resource start frail")
    c.wait(lambda: len(c.seen("n. frail start done")) == 5, "frail is not restarted four times")
    c.settle()
    actions = c.run("n1", "pengine history --actions --resource frail")
    failures = [line for line in actions.splitlines() if "monitor of frail" in line and "failed" in line]
    c.expect(len(failures) == 4, f"the actions lack a failure: {actions}")
