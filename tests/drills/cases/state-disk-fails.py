"""A node whose disk for the cluster's state fails goes on running its services.

Situation: on n2 the state has a file system of its own, which shuts down after an error, so nothing can be read or
written there. The primary on n2 does not use it. Its monitor renews the promotion score in the usual way, with the
tool in $HA_SBIN_DIR, and fails if that doesn't work. Later web is moved away.
Right result: the primary is left alone, web moves, and nobody is fenced.
Rules: EXEC-39.
"""

SECONDS = 50
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive db ocf:drill:Scoring op monitor interval=3s role=Promoted op monitor interval=4s role=Unpromoted
clone dbs db meta promotable=true
primitive web ocf:drill:Trace op monitor interval=5s
location web-home web 100: n2
"""
AGENTS = {
    "Scoring": """#!/bin/sh
if [ "$1" = monitor ] && [ -e /run/drill/db.state ]; then
    . "$OCF_ROOT/lib/heartbeat/ocf-directories"
    [ "$(cut -c 2- /run/drill/name)" = 2 ] && score=100 || score=10
    "$HA_SBIN_DIR/crm_attribute" --lifetime reboot --name master-db --update $score || exit 1
fi
exec /usr/lib/ocf/resource.d/drill/Trace "$@"
""",
}


def steps(c):
    c.start(db="n1 n2 n3", web="n2")
    c.wait(lambda: "promoted" in c.file("n2", "db.state").read_text(), "db is not promoted on n2")
    c.settle()
    c.mark()
    c.forbid("n. db (demote|stop) begins", "the healthy primary is taken down")
    c.run("n2", f"mount -t tmpfs -o ro none /var/lib/{'pacemaker' if c.under_pacemaker else 'pengine'}")
    c.watch(15)
    c.run("n1", "crm_resource --resource web --move --node n1")
    c.wait_running("web", "n1")
    c.watch(5)
