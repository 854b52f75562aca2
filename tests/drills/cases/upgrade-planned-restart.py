"""The steps of `pengine cluster restart-daemon` upgrade a cluster of the last release, and touch no service.

Situation: on each node in turn, the new program checks the running daemon. The restart is announced, and the daemon is
killed. The last one stays away for longer than the cluster would wait after a crash.
Right result: the checks find nothing, until daemon-restart-timeout is too short. Nobody is fenced, no service is
started, stopped or probed, and each node keeps its attribute.
Rules: NODE-53.
"""

NOT_UNDER_PACEMAKER = "it is about two versions of pengined"
RELEASED = True
SECONDS = 90
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive cache ocf:drill:Trace op monitor interval=2s
clone caches cache
"""
CHECK = "cibadmin --query | /srv/bin/pengined --check-restart /dev/stdin"


def restart(c, node, away_s):
    c.run(node, CHECK)
    c.run(node, "attrd_updater --name pengine-planned-restart --update $(date +%s) --wait=cluster")
    c.signal(node, "KILL")
    c.wait_ended(node)
    c.watch(away_s)
    c.start_daemon(node)
    c.wait_online(*c.nodes)
    c.run(node, "attrd_updater --name pengine-planned-restart --delete")
    c.expect(c.attribute(node, "position") == node, f"{node} has lost its attribute")


def steps(c):
    c.boot(*c.nodes)
    c.start_daemon(*c.nodes, released=True)
    c.wait_online(*c.nodes)
    c.wait_running("cache", *c.nodes)
    for node in c.nodes:
        c.run(node, f"attrd_updater --name position --update {node}")
    c.settle()

    c.mark()
    c.forbid("n. cache (start|stop|probe) begins", "the restart of a daemon disturbs a service")
    for node, away_s in (("n3", 1), ("n1", 1), ("n2", 15)):
        restart(c, node, away_s)

    c.run("n1", "crm_attribute --name daemon-restart-timeout --update 0")
    refusal = c.attempt("n1", CHECK)
    c.expect(refusal.status != 0 and "daemon-restart-timeout" in refusal.output, f"the check says: {refusal.output}")
