"""A planned restart has no effect once the resource has started.

Situation: web restarts on n2 because base fails, which gets n3 fenced. Later web crashes, and is refreshed before
its monitor notices that. It prefers n1, and only its stickiness has kept it on n2.
Right result: web starts on n1, as it does if there was no fencing before.
Rules: NODE-102.
"""

CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive base ocf:drill:Trace op monitor interval=2s on-fail=fence op start timeout=120s
location base-on-n3 base 100: n3
location base-on-n1 base 50: n1
primitive web ocf:drill:Trace op monitor interval=300s meta resource-stickiness=1000
location web-on-n2 web 10: n2
order web-after-base Mandatory: base web
"""
SECONDS = 60


def steps(c):
    c.start(base="n3", web="n2")
    preference = '<rsc_location id="web-on-n1" rsc="web" node="n1" score="100"/>'
    c.run("n1", f"cibadmin --create --scope constraints --xml-text '{preference}'")
    c.watch(3)
    c.hold("n1", "base", "start")
    c.may_fence("n3")
    c.crash("n3", "base")
    c.wait("n1 base start begins", "base is not recovered", within=90)
    c.wait_running("web")
    # The fenced node leaves the membership meanwhile.
    c.watch(14)
    c.release("n1", "base", "start")
    c.wait(lambda: c.where("web"), "web doesn't start again")
    c.watch(10)
    [node] = c.where("web")
    c.expect(c.under_pacemaker or node == "n2", "web loses its stickiness")
    record = c.visible(node, "#planned-start-web")
    c.crash(node, "web")
    c.run("n1", f"crm_resource --refresh --resource web --node {node}")
    c.wait(lambda: c.where("web"), "web doesn't start after the refresh")
    c.expect(c.where("web") == ["n1"], f"web starts on {node} again, whose planned start was {record}")
