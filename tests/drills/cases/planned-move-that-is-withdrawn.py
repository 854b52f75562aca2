"""A move that has not begun ends with its reason, also during a fencing.

Situation: n1 and n2 are equally good for web. While the fencing of n3 fails, the administrator bans web from its node,
and clears the ban before web has begun to stop. That stop has to wait for the slow one of front.
Right result: web is left alone.
Rules: NODE-102, PLACE-72.
"""

CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive base ocf:drill:Trace op monitor interval=2s on-fail=fence op start timeout=120s
location base-on-n3 base 100: n3
location base-on-n1 base 50: n1
primitive web ocf:drill:Trace op monitor interval=5s meta resource-stickiness=0
location web-on-n1 web 100: n1
location web-on-n2 web 100: n2
primitive front ocf:drill:Trace op monitor interval=5s op stop timeout=120s
location front-on-n1 front 100: n1
order front-after-web Mandatory: web front
"""
SECONDS = 50


def steps(c):
    c.start(base="n3", front="n1")
    [node] = c.where("web")
    c.forbid("n. web stop begins", "web moves although its ban has ended")
    c.hold("n1", "front", "stop")
    c.set_device("power", "fails")
    c.may_fence("n3")
    c.crash("n3", "base")
    c.wait("n. fence power reboot n3 fails", "nobody tries to fence n3")
    c.run("n1", f"crm_resource --ban --resource web --node {node}")
    c.watch(8)
    c.run("n1", "crm_resource --clear --resource web")
    c.watch(3)
    c.set_device("power", "works")
    c.release("n1", "front", "stop")
    if c.under_pacemaker:  # It has given up after ten failures.
        c.attempt("n1", "stonith_admin --reboot n3")
    c.wait_running("base", "n1", within=90)
    c.wait_running("front", "n1")
    c.watch(14)
