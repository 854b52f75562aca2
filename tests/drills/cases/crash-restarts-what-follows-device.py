"""A crash of the daemon does not restart the services that are ordered after its fence device.

Situation: db may start only after the fence device, which runs on n2. db runs on n3. The daemon of n2 crashes.
Right result: db is not touched.
Rules: NODE-51.
"""

NOT_UNDER_PACEMAKER = "Pacemaker fences a node whose controller has ended"
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3" op monitor interval=60s
primitive db ocf:drill:Trace op monitor interval=5s
order power-first Mandatory: power db
location power-home power 100: n2
location db-home db 100: n3
"""


def steps(c):
    c.start(db="n3")
    c.forbid("n. db (stop|start) begins", "db is touched")
    c.crash_daemon("n2")
    c.watch(10)
