"""A failure that is reported during a live migration is not lost.

Situation: with capacities, vm migrates from n2 to n1. While it arrives, a script reports that it has failed on n1.
Later it migrates back, and the failure is reported for the source while it leaves.
Right result: an accepted report leads to a stop and a start. In the end, vm runs once, and is monitored.
"""

NOT_UNDER_PACEMAKER = "Pacemaker answers a reported failure, but does nothing"
SECONDS = 60
CONFIG = """
node 1: n1 utilization memory=8
node 2: n2 utilization memory=8
node 3: n3 utilization memory=8
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive vm ocf:drill:Trace utilization memory=4 op monitor interval=5s meta allow-migrate=true
primitive mail ocf:drill:Trace utilization memory=4 op monitor interval=5s
location vm-home vm 100: n2
location mail-home mail 100: n3
property placement-strategy=balanced
op_defaults timeout=90s
"""


def steps(c):
    c.start(vm="n2", mail="n3")
    for target, node, action in (("n1", "n1", "migrate_from"), ("n2", "n1", "migrate_to")):
        c.mark()
        c.forbid("n. mail stop begins", "mail is disturbed")
        c.hold(node, "vm", action)
        c.admin("n3", f"resource move vm {target}")
        c.wait(f"{node} vm {action} begins", "vm does not migrate")
        report = c.attempt(node, f"timeout 15 crm_resource --fail --resource vm --node {node}")
        c.watch(2)
        c.release(node, "vm", action)
        c.settle()
        c.wait_running("vm", target)
        if report.status == 0 and node == target:
            c.wait("n. vm start done", f"the failure reported during {action} leads to no recovery", within=20)
        c.mark()
        c.wait(f"{target} vm monitor done", "vm is not monitored")
        c.admin("n3", "resource cleanup vm")
        c.settle()
