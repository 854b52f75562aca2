"""The timers of services at rest fire in a cluster with capacities.

Situation: a is driven from its node by a failure that expires, b is moved with a lifetime, and d gets a ban that
begins later. Then only an unrelated service changes.
Right result: a and b return, and d leaves, each at its time.
"""

NODES = 4
CONFIG = """
node 1: n1 utilization cpu=4
node 2: n2 utilization cpu=4
node 3: n3 utilization cpu=4
node 4: n4 utilization cpu=4
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3 n4"
primitive a ocf:drill:Trace op monitor interval=3s utilization cpu=1 meta migration-threshold=1 failure-timeout=20s
primitive b ocf:drill:Trace op monitor interval=3s utilization cpu=1
primitive d ocf:drill:Trace op monitor interval=3s utilization cpu=1
primitive free ocf:drill:Trace op monitor interval=3s
location a-home a 100: n1
location b-home b 100: n2
location d-home d 100: n3
location free-home free 100: n4
rsc_defaults resource-stickiness=0
property placement-strategy=balanced
op_defaults timeout=300s
"""


def steps(c):
    c.start(a="n1", b="n2", d="n3", free="n4")
    when = c.run("n1", "date -u -d '+55 seconds' '+%Y-%m-%d %H:%M:%SZ'")
    rule = f'<rule id="r" score="-INFINITY"><date_expression id="e" operation="gt" start="{when}"/></rule>'
    ban = f'<rsc_location id="later" rsc="d">{rule}</rsc_location>'
    c.run("n1", f"cibadmin --create --scope constraints --xml-text '{ban}'")
    c.run("n1", "crm_resource --resource b --move --node n4 --lifetime PT38S")
    c.wait_running("b", "n4")
    c.crash("n1", "a")
    c.wait("n[234] a start done", "a does not move")
    c.crash("n4", "free")
    c.wait_running("a", "n1", within=30)
    c.expect(c.where("b") == ["n4"], "b returns too early")
    c.wait_running("b", "n2", within=25)
    c.expect(c.where("d") == ["n3"], "d leaves too early")
    c.wait_running("d", within=28)
