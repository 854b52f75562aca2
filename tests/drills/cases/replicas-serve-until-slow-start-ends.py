"""A restart of what a clone needs does not take its replicas down for as long as another one is starting.

Situation: the third replica is slow to start. Meanwhile a service that the clone is ordered after gets a new
parameter.
Right result: the two serving replicas go on serving, or are back soon. All run after the slow start has ended.
"""

CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive base ocf:drill:Trace op monitor interval=3s
location base-home base 100: n1
primitive db ocf:drill:Trace op monitor interval=3s
clone dbs db meta min-available=2
order base-first Mandatory: base dbs
op_defaults timeout=300s
"""


def steps(c):
    c.start(db="n1 n2 n3", base="n1")
    c.admin("n1", "node standby n3")
    c.wait_running("db", "n1", "n2")
    c.settle()
    c.mark()
    c.hold("n3", "db", "start")
    c.admin("n1", "node online n3")
    c.wait("n3 db start begins", "the third replica does not start")
    c.watch(3)
    c.run("n1", "crm_resource --resource base --set-parameter password --parameter-value 2")
    c.watch(25)
    c.expect(c.where("db") == ["n1", "n2"], f"during the slow start, db runs on {c.where('db')}")
    c.release("n3", "db", "start")
    c.wait("n1 base start done", "base does not restart")
    c.wait_running("db", "n1", "n2", "n3")
