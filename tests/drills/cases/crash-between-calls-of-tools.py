"""The tools of an agent get true answers across a crash of the daemon, and each update counts once.

Situation: the start of db adds 1 to an attribute again and again, and checks it and the status each time. The daemon
crashes twice. The second time it stays away for longer than the cluster would wait by default.
Right result: the start succeeds.
Rules: NODE-54.
"""

NOT_UNDER_PACEMAKER = "Pacemaker fences a node whose controller has ended"
CANNOT_BEAR = {"crash": "it would be the third one, which gets a node fenced"}
SECONDS = 50
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive db ocf:drill:Counting op start interval=0 timeout=200s meta target-role=Stopped
location db-home db 100: n2
property daemon-restart-timeout=60s
"""
AGENTS = {
    "Counting": """#!/bin/sh -e
count=0
while [ "$1" = start ] && [ ! -e /run/drill/enough ]; do
    touch /run/drill/counting
    count=$((count + 1))
    attrd_updater --name count --update value++
    attrd_updater --name count --query | grep -q "value=.$count.$"
    crm_mon --output-as=xml | grep -q 'online="true"'
done
exec /usr/lib/ocf/resource.d/drill/Trace "$@"
""",
}


def steps(c):
    c.start()
    c.forbid("n. db stop begins", "the start has failed")
    c.run("n1", "crm_resource --resource db --meta --delete-parameter target-role")
    c.wait(c.file("n2", "counting").exists, "db does not start")
    c.crash_daemon("n2")
    c.signal("n2", "KILL")
    c.watch(13)
    c.start_daemon("n2")
    c.wait_online(*c.nodes)
    c.file("n2", "enough").touch()
    c.wait("n2 db start done", "the start does not end")
