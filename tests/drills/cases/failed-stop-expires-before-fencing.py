"""A failed stop does not expire while its node can't be fenced.

Situation: db has a failure-timeout of 5 s. Its stop fails, and the fence device is out of order for 25 s.
Right result: db starts elsewhere only after n2 is fenced.
Rules: NODE-62.
"""

SECONDS = 80
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive db ocf:drill:Trace op monitor interval=5s meta failure-timeout=5s
location db-home db 100: n2
property cluster-recheck-interval=5s stonith-max-attempts=1000
"""


def steps(c):
    c.start(db="n2")
    c.may_fence("n2")
    c.set_device("power", "fails")
    c.make_fail("n2", "db", "stop")
    c.run("n1", "crm_resource --resource db --move --node n1")
    c.wait("n2 db stop fails", "db does not stop")
    c.file("n2", "db.state").unlink()
    c.watch(25)
    c.set_device("power", "works")
    c.wait_running("db", "n1", within=90)
