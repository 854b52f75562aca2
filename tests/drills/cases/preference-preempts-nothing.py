"""A service preempts nothing for a preference, but does when it must leave its node.

Situation: web gets a preference for n2, which batch fills. It is restarted for a new parameter, and crashes. At last
its node goes into standby.
Right result: batch runs until the standby, and then gives way.
Rules: NODE-70, NODE-92.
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
    c.mark()
    c.forbid("n2 batch stop begins", "batch is preempted in a restart of web")
    c.run("n1", "crm_resource --resource web --set-parameter password --parameter-value new")
    c.wait("n1 web start done", "web does not restart")
    c.settle()
    c.mark()
    c.forbid("n2 batch stop begins", "batch is preempted in a recovery of web")
    c.crash("n1", "web")
    c.wait("n1 web start done", "web does not recover")
    c.settle()
    c.mark()
    c.admin("n2", "node standby n1")
    c.wait_running("web", "n2", within=20)
    c.wait_running("batch")
