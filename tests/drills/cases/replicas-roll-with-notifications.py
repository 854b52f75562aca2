"""A rollout of a clone with notifications keeps the minimum.

Situation: a clone with notify=true and min-available=2 gets a new parameter, in a cluster with capacities.
Right result: the three replicas restart one by one, each once, and the others are notified of each stop.
"""

NOT_UNDER_PACEMAKER = "it has no min-available"
CONFIG = """
node 1: n1 utilization cpu=4
node 2: n2 utilization cpu=4
node 3: n3 utilization cpu=4
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive db ocf:drill:Trace op monitor interval=3s utilization cpu=1
clone dbs db meta notify=true min-available=2
property placement-strategy=balanced
op_defaults timeout=300s
"""


def steps(c):
    c.start(db="n1 n2 n3")
    c.run("n1", "crm_resource --resource db --set-parameter password --parameter-value 2")
    for node in c.nodes:
        c.wait(f"{node} db start done", f"no restart on {node}")
    c.settle()
    order = c.seen("n. db (?P<part>stop begins|start done)")
    c.expect(order == ["stop begins", "start done"] * 3, f"wrong steps: {order}")
    for node in c.nodes:
        count = len(c.seen(f"{node} db post-stop done"))
        c.expect(count == 2, f"{node} hears of {count} stops")
