"""A crash of the daemon does not make the cluster forget a service that it may not probe.

Situation: db is banned from n2 with resource-discovery=never. Its stop waits for the slow stop of app on n3.
The daemon of n2 crashes, and is restarted.
Right result: db stops on n2 before it starts elsewhere.
Rules: NODE-51, NODE-1.
"""

CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive db ocf:drill:Trace op monitor interval=5s
primitive app ocf:drill:Trace op monitor interval=5s op stop interval=0 timeout=120s
order db-first Mandatory: db app
location db-home db 100: n2
location db-next db 50: n1
location app-home app 100: n3
"""


def steps(c):
    c.start(db="n2", app="n3")
    c.hold("n3", "app", "stop")
    c.admin("n1", "configure location rebuild db resource-discovery=never -inf: n2")
    c.wait("n3 app stop begins", "app does not stop")
    c.crash_daemon("n2")
    c.release("n3", "app", "stop")
    c.wait_running("db", "n1")
