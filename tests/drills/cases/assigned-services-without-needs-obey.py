"""In a cluster with capacities, services that need no room still obey failures and commands.

Situation: web and the two replicas of cache need no room. The start of web fails, its failure is cleaned up, the clone
shrinks and grows, a node loses power, and web is deleted.
Right result: they run wherever they can, and no assignment of web is left.
Rules: NODE-70, NODE-90.
"""

CONFIG = """
node 1: n1 utilization cpu=2
node 2: n2 utilization cpu=4
node 3: n3 utilization cpu=8
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
property placement-strategy=balanced
primitive vm ocf:drill:Trace op monitor interval=2s utilization cpu=2
location vm-home vm 100: n2
primitive web ocf:drill:Trace op monitor interval=2s
location web-home web 100: n1
primitive cache ocf:drill:Trace op monitor interval=2s
clone caches cache meta clone-max=2
location cache-home caches 100: n1
location cache-spare caches 50: n3
"""


def steps(c):
    c.start(vm="n2", web="n1", cache="n1 n3")
    c.forbid("n2 vm stop begins", "vm is disturbed")
    c.make_fail("n1", "web", "start")
    c.crash("n1", "web")
    c.wait("n[23] web start done", "web does not leave the node on which it can't start", within=30)
    c.make_work("n1", "web", "start")
    c.run("n2", "crm_resource --cleanup --resource web")
    c.wait_running("web", "n1", within=30)
    c.run("n2", "crm_resource --resource caches --meta --set-parameter clone-max --parameter-value 1")
    c.wait(lambda: len(c.where("cache")) == 1, "the clone does not shrink", within=30)
    c.run("n2", "crm_resource --resource caches --meta --set-parameter clone-max --parameter-value 2")
    c.wait_running("cache", "n1", "n3", within=30)
    c.may_fence("n1")
    c.power_off("n1")
    c.wait_running("cache", "n2", "n3")
    c.wait(lambda: c.where("web"), "web is not recovered", within=30)
    c.admin("n2", "resource stop web")
    c.wait_running("web")
    c.settle()
    c.admin("n2", "configure delete web-home web")
    c.wait(lambda: not any(c.visible(node, "#assigned-web") for node in ("n2", "n3")), "an assignment is left", 20)
