"""A long stop keeps the time that its agent advises when the coordinator is lost, and when its own daemon crashes.

Situation: the agent advises 180 s, and no timeout is configured. The coordinator would give an operation up 5 s after
its timeout. While db stops, the coordinator loses power. Later the daemon of the stopping node is killed and restarted.
Right result: the stop runs once and to its end, db moves, and only the coordinator is fenced.
Rules: EXEC-14a (the agent's advice), NODE-24 (a change of the coordinator stops nothing).
"""

NOT_UNDER_PACEMAKER = "Pacemaker ignores the advice, and fences a node whose controller has ended"
SECONDS = 110
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive db ocf:drill:Slow op monitor interval=5s meta target-role=Stopped
property cluster-delay=5s
"""
AGENTS = {
    "Slow": """#!/bin/sh
[ "$1" != meta-data ] || { /usr/lib/ocf/resource.d/drill/Trace "$1" | sed 's/"20s"/"180s"/'; exit; }
exec /usr/lib/ocf/resource.d/drill/Trace "$@"
""",
}


def steps(c):
    c.start()
    coordinator, other, home = c.coordinator_first()
    c.admin(other, f"configure location db-home db 100: {home}")
    c.admin(other, "resource start db")
    c.wait_running("db", home)
    c.settle()
    c.hold(home, "db", "stop")
    c.run(other, f"crm_resource --resource db --move --node {other}")
    c.wait(f"{home} db stop begins", "db does not stop")

    c.mark()
    c.forbid("n. db stop begins", "the stop is repeated")
    c.may_fence(coordinator)
    c.power_off(coordinator)
    c.wait(f"n. fence power reboot {coordinator} done", "the coordinator is not fenced")
    c.watch(30)
    c.signal(home, "KILL")
    c.wait_ended(home)
    c.start_daemon(home)
    c.wait_online(other, home)
    c.watch(30)
    c.release(home, "db", "stop")
    c.wait_running("db", other)
