"""A healthy service preempts nothing for a preference when the cluster decides again in the middle of its restart.

Situation: web prefers n2, which batch fills. It is restarted for a new parameter. The coordinator crashes during
its stop.
Right result: web starts on n1 again, and batch goes on.
Rules: NODE-70, NODE-90.
"""

NOT_UNDER_PACEMAKER = "Pacemaker packs all resources anew, by priority"
CONFIG = """
node 1: n1 utilization cpu=4
node 2: n2 utilization cpu=4
node 3: n3 utilization cpu=0
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
property placement-strategy=balanced
primitive web ocf:drill:Trace op monitor interval=2s utilization cpu=3 meta priority=10
primitive log ocf:drill:Trace op monitor interval=2s utilization cpu=1
primitive batch ocf:drill:Trace op monitor interval=2s utilization cpu=4
colocation near-web 10: log web
location batch-away batch -inf: n1
location web-home web 100: n1
"""


def steps(c):
    c.start(web="n1", batch="n2")
    c.forbid("n2 batch stop begins", "batch is preempted for a preference")
    c.admin("n1", "configure location web-wish web 500: n2")
    c.settle()
    c.hold("n1", "web", "stop")
    c.run("n1", "crm_resource --resource web --set-parameter password --parameter-value new")
    c.wait("n1 web stop begins", "web does not restart")
    c.crash_daemon(c.coordinator_first()[0])
    c.release("n1", "web", "stop")
    c.wait("n1 web start done", "web does not start again", within=20)
    c.settle()
