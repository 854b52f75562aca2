"""Each role of a promotable clone has its own check, which may need some time after a change.

Situation: db answers only 3 seconds after each start, promotion, demotion and reload. Its primary is moved, and a
parameter is reloaded. Then the new primary stops answering.
Right result: the switchover and the reload stop nothing. The primary that doesn't answer is recovered at once.
Rules: EXEC-40.
"""

NOT_UNDER_PACEMAKER = "it has no health checks"
NODES = 2
SECONDS = 50
CONFIG = """
node 1: n1
node 2: n2
primitive power stonith:fence_drill params pcmk_host_list="n1 n2"
primitive db ocf:drill:Warming params level=1 \
    op monitor interval=1s role=Promoted check-command="grep -q promoted /run/drill/answer" \
    op monitor interval=2s role=Unpromoted check-command="grep -q started /run/drill/answer"
clone dbs db meta promotable=true
"""
AGENTS = {
    "Warming": """#!/bin/sh
case $1 in start | promote | demote | reload-agent)
    : >/run/drill/answer
    (sleep 3; cp /run/drill/db.state /run/drill/answer) >/dev/null 2>&1 & ;;
esac
exec /usr/lib/ocf/resource.d/drill/Trace "$@"
"""
}


def prefer(c, node, score):
    c.run(node, f"crm_attribute --node {node} --lifetime reboot --name master-db --update {score}")
    c.wait(f"{node} db promote done", f"db is not promoted on {node}")
    c.settle()


def steps(c):
    c.start(db="n1 n2")
    c.forbid("n. db stop begins", "a healthy instance is stopped")
    prefer(c, "n1", 10)
    prefer(c, "n2", 1000)
    c.admin("n1", "configure set db.level=2")
    c.wait(lambda: len(c.seen("n. db reload-agent done")) == 2, "db is not reloaded")
    c.watch(7)

    c.mark()
    c.file("n2", "answer").write_text("")
    c.wait("n2 db demote done", "a primary that doesn't answer is not recovered", within=10)
    c.wait("n. db promote done", "db gets no primary again")
