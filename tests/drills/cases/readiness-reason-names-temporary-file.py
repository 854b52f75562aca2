"""A gap that stays the same is recorded once, also if the agent's words differ each time.

Situation: validate-all rejects web on n2, and names a file from mktemp in its reason.
Right result: the record stays as it is, so the gap costs no further change of the CIB and no decision.
Rules: NODE-98.
"""

NOT_UNDER_PACEMAKER = "it does not check spare nodes"
SECONDS = 60
NODES = 2
CONFIG = """
node 1: n1
node 2: n2
primitive power stonith:fence_drill params pcmk_host_list="n1 n2"
primitive web ocf:drill:Checked op monitor interval=2s meta migration-threshold=1
location web-home web 100: n1
"""
AGENTS = {
    "Checked": r"""#!/bin/sh
Trace=/usr/lib/ocf/resource.d/drill/Trace
case $1 in
meta-data) $Trace meta-data | sed 's|<actions>|&<action name="validate-all" timeout="20s"/>|' ;;
validate-all)
    [ -e /run/drill/rejects ] || exit 0
    echo "ocf-exit-reason:syntax error in $(mktemp -u)" >&2
    exit 1 ;;
*) exec $Trace "$@" ;;
esac
"""
}


def steps(c):
    c.boot(*c.nodes)
    c.file("n2", "rejects").touch()
    c.start_daemon(*c.nodes)
    c.wait_online(*c.nodes)
    c.wait(lambda: c.visible("n2", "cannot-run-web"), "the rejection is not recorded")
    record = c.visible("n2", "cannot-run-web")
    changes = c.happens(lambda: c.visible("n2", "cannot-run-web") != record, within=35)
    c.watch(1)
    c.expect(not changes, f"'{record}' becomes '{c.visible('n2', 'cannot-run-web')}'")
