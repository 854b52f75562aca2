"""The loss of an idle node does not fail a health check.

Situation: the monitor of near writes a permanent attribute, and so does the check of asking. Both have 6 seconds. n3
runs nothing and loses power, so corosync delivers nothing for more than 10 seconds.
Right result: no service is restarted.
Rules: EXEC-39, EXEC-40.
"""

NOT_UNDER_PACEMAKER = "it has no health checks"
SECONDS = 40
STAMP = "crm_attribute --lifetime forever --name last-seen --update $(date +%s)"
CONFIG = f"""
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive near ocf:drill:Stamping op monitor interval=2s timeout=6s check-command="sleep 0.2"
primitive asking ocf:drill:Trace op monitor interval=2s timeout=6s check-command="{STAMP}"
location near-home near 100: n1
location asking-home asking 100: n2
"""
AGENTS = {
    "Stamping": f"""#!/bin/sh
[ "${{OCF_RESKEY_CRM_meta_interval:-0}}" = 0 ] || {STAMP}
exec /usr/lib/ocf/resource.d/drill/Trace "$@"
""",
}


def steps(c):
    c.start(near="n1", asking="n2")
    c.forbid(".. (near|asking) stop begins", "a healthy service is stopped")
    c.may_fence("n3")
    c.power_off("n3")
    c.wait("n. fence power reboot n3 done", "n3 is not fenced")
    c.watch(10)
