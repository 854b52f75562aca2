"""The loss of an idle node does not fail a monitor on a remote node.

Situation: the monitors of near on n1 and of far on r1 keep a time stamp in a permanent node attribute. Their timeout is
10 seconds. So does that of bare on n2, with an empty environment. n3 runs nothing and loses power, so corosync delivers
nothing for more than 20 seconds.
Right result: no service is restarted.
Rules: EXEC-39.
"""

REMOTES = 1
TOKEN = 10
SECONDS = 90
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3 r1"
primitive r1 ocf:pacemaker:remote op monitor interval=30s timeout=60s
primitive near ocf:drill:Stamping op monitor interval=4s timeout=10s
primitive far ocf:drill:Stamping op monitor interval=4s timeout=10s
primitive bare ocf:drill:Stamping op monitor interval=4s timeout=10s
location bare-home bare 100: n2
location connection-home r1 100: n2
location near-home near 100: n1
location far-home far 100: r1
"""
AGENTS = {
    "Stamping": """#!/bin/sh
if [ "$1" = monitor ] && [ "${OCF_RESKEY_CRM_meta_interval:-0}" != 0 ] && [ -e /srv/stamping ]; then
    [ "$OCF_RESOURCE_INSTANCE" != bare ] || wrapper="env -i PATH=$PATH"
    $wrapper crm_attribute --node "$OCF_RESKEY_CRM_meta_on_node" --lifetime forever --name last-seen \\
        --update "$(date +%s)" 2>>/srv/stamp-errors
fi
exec /usr/lib/ocf/resource.d/drill/Trace "$@"
""",
}


def steps(c):
    c.start(near="n1", far="r1", bare="n2")
    c.run("n1", "crm_attribute --node r1 --name last-seen --update never")
    c.write("stamping", "")
    stamp = "configuration/nodes/node[@uname='r1']//nvpair[@name='last-seen']"
    records = c.happens(lambda: c.watch(2) or c.cib("n1").find(stamp).get("value") != "never", within=30)
    c.expect(records, f"far records nothing: {c.read('stamp-errors')[:200]}")
    c.forbid(".. (near|far|bare) stop begins", "a healthy service is stopped")
    c.may_fence("n3")
    c.power_off("n3")
    c.wait("n. fence power reboot n3 done", "n3 is not fenced", within=90)
    c.watch(15)
