"""No agent is called on a node in maintenance, also when another node asks for a second opinion.

Situation: n3 is in maintenance. Then web is added, and validate-all rejects it on n2.
Right result: n1 gives the second opinion, and the status names the gap. n3 doesn't call validate-all.
Rules: NODE-98.
"""

NOT_UNDER_PACEMAKER = "it does not check spare nodes"
SECONDS = 50
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
"""
AGENTS = {
    "Checked": r"""#!/bin/sh
Trace=/usr/lib/ocf/resource.d/drill/Trace
case $1 in
meta-data) $Trace meta-data | sed 's|<actions>|&<action name="validate-all" timeout="20s"/>|' ;;
validate-all)
    echo "$(cut -d' ' -f1 /proc/uptime) $(cat /run/drill/name) web validate-all begins" >>/srv/trace
    [ ! -e /run/drill/rejects ] ;;
*) exec $Trace "$@" ;;
esac
"""
}


def status(c):
    return " ".join(c.ask("n1", "pengine status").output.split())


def steps(c):
    c.start()
    c.admin("n1", "node maintenance n3")
    c.file("n2", "rejects").touch()
    c.forbid("n3 web validate-all begins", "an agent is called on the node in maintenance")
    c.write("web.crm", "primitive web ocf:drill:Checked\nlocation web-home web 100: n1\n")
    c.admin("n1", "configure load update /srv/web.crm")
    c.wait(lambda: "n2 can't run web" in status(c), "the status doesn't name the gap")
    c.watch(8)
