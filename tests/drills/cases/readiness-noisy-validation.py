"""A validate-all that prints much, and secrets, does no harm.

Situation: on n2 the agent prints 20 MB, and rejects web with a long reason. That has its password, the password in a
URL, markup, control characters, broken UTF-8 and the time.
Right result: one short record without secrets, which stays the same. The CIB can be read, and web stays where it is.
Rules: NODE-98.
"""

NOT_UNDER_PACEMAKER = "it does not check spare nodes"
SECONDS = 60
NODES = 2
CONFIG = """
node 1: n1
node 2: n2
primitive power stonith:fence_drill params pcmk_host_list="n1 n2"
primitive web ocf:drill:Checked params password=Tr0ub4dor source="db://ann:c0rrectHorse@oak/shop"
location web-home web 100: n1
"""
AGENTS = {
    "Checked": r"""#!/bin/sh
Trace=/usr/lib/ocf/resource.d/drill/Trace
case $1 in
meta-data) $Trace meta-data | sed 's|<actions>|&<action name="validate-all" timeout="20s"/>|' ;;
validate-all)
    [ -e /run/drill/rejects ] || exit 0
    yes "$OCF_RESKEY_password" | head -c 10000000 | tee /dev/stderr
    printf '\nocf-exit-reason:no login at %s with %s to %s <a b="&"> \033[1m\001\377\357\277\277 %05000d\n' \
        "$(date +%T)" "$OCF_RESKEY_password" "$OCF_RESKEY_source" 1 >&2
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
    c.wait_running("web", "n1")
    c.mark()
    c.forbid("n. web (start|stop) begins", "the check moves web")
    c.wait(lambda: c.visible("n2", "cannot-run-web", "n1"), "the rejection is not recorded")
    record = c.visible("n2", "cannot-run-web")
    c.expect("no login" in record and len(record) < 600, f"a poor record: {record[:700]!r}")
    texts = {"the record": record, "the status": c.run("n1", "pengine status")}
    for node in c.nodes:
        texts[f"a log of {node}"] = c.ask(
            node, f"grep -rahE 'Tr0ub4dor|c0rrectHorse' /var/log /srv/{node}/*.log"
        ).output
    for place, text in texts.items():
        c.expect("Tr0ub4dor" not in text and "c0rrectHorse" not in text, f"{place} has a secret: {text[:200]!r}")
    changes = c.happens(lambda: c.visible("n2", "cannot-run-web") != record, within=20)
    c.expect(not changes, "the record changes, although the gap is the same")
