"""A service that has run without a file system does not stay down for it after a failure.

Situation: report runs on n2, and has a path below /data among its parameters. Later a file system for /data is added.
It may run only on n1, where report may not run. No constraint connects the two. First n2 loses power, and later
all nodes do.
Right result: report starts on n3 the first time, and on n2 or n3 the second time.
Rules: NODE-84 (a service starts beside its data).
"""

SECONDS = 75
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive report ocf:drill:Trace params level=/data/reports op monitor interval=5s
location report-home report 100: n2
location report-away report -inf: n1
"""
AGENTS = {
    "Filesystem": """#!/bin/sh
[ "$1" != meta-data ] || { /usr/lib/ocf/resource.d/drill/Trace "$1" | sed 's/"level"/"directory"/'; exit; }
exec /usr/lib/ocf/resource.d/drill/Trace "$@"
""",
}
FILES = """primitive files ocf:drill:Filesystem params directory=/data op monitor interval=5s
location files-home files rule -inf: #uname ne n1
"""


def steps(c):
    c.start(report="n2")
    c.write("files.crm", FILES)
    c.admin("n1", "configure load update /srv/files.crm")
    c.wait_running("files", "n1")
    c.settle()
    c.expect(c.where("report") == ["n2"], "report is disturbed by the new file system")
    c.may_fence("n2")
    c.power_off("n2")
    c.wait("n. fence power reboot n2 done", "n2 is not fenced")
    c.wait_running("report", "n3", within=20)
    c.settle()
    c.expect(c.where("report") == ["n3"], "report does not stay on n3")

    c.power_off("n1", "n3")
    c.may_fence()
    c.boot(*c.nodes)
    c.start_daemon(*c.nodes)
    c.wait_running("files", "n1", within=90)
    c.settle()
    c.attempt("n1", "crm_mon -1" if c.under_pacemaker else "pengine status")
    c.wait(lambda: c.where("report"), "report stays down after the power cut", within=15)
