"""The health check of a node succeeds only while the node really serves.

Situation: web moves from n2 to n1, with a slow stop and a slow start. Then n1 is cut off, and keeps web running.
Right result: no node answers with 200 from the beginning of the stop to the end of the start, nor n1 without quorum.
Rules: NODE-74.
"""

SECONDS = 30
NOT_UNDER_PACEMAKER = "Pacemaker has no health checks"
CANNOT_BEAR = {"crash": "a node has no health check while its daemon restarts"}
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
property no-quorum-policy=freeze
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive web ocf:drill:Trace op monitor interval=5s op start interval=0 timeout=90s op stop interval=0 timeout=90s
location web-home web 100: n2
"""


def status(c, node, path="active/web"):
    request = f"exec 3<>/dev/tcp/127.0.0.1/9664; printf 'GET /{path} HTTP/1.0\\r\\n\\r\\n' >&3; cat <&3"
    return c.run(node, f'bash -c "{request}"').split()[1]


def serving(c):
    return [node for node in c.nodes if status(c, node) != "503"]


def steps(c):
    c.boot(*c.nodes)
    c.start_daemon(*c.nodes, options="--metrics 9664")
    c.wait_online(*c.nodes)
    c.wait(lambda: serving(c) == ["n2"], "n2 doesn't serve")
    c.expect([status(c, "n2"), status(c, "n2", "primary/web")] == ["200", "503"], "wrong answers for a plain resource")
    c.hold("n2", "web", "stop")
    c.hold("n1", "web", "start")
    c.run("n1", "crm_resource --resource web --move --node n1")
    for node, action in [("n2", "stop"), ("n1", "start")]:
        c.wait(f"{node} web {action} begins", f"web does not {action}")
        c.expect(not serving(c), f"a node serves during the {action}")
        c.release(node, "web", action)
    c.wait(lambda: serving(c) == ["n1"], "n1 doesn't serve")
    c.may_fence("n1")
    c.set_device("power", "hangs")
    c.cut_link("n1")
    c.wait(lambda: not serving(c), "n1 serves without quorum")
