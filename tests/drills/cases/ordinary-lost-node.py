"""A node is fenced if only its daemon, its corosync or its network fails.

Situation: each of these happens in turn to n2, which runs web. Just before, n2 acknowledges a change.
Right result: each time n2 is fenced once, web starts elsewhere, and the change is still there.
Rules: NODE-1 (it does not matter what has failed), NODE-47 (without corosync the daemon leaves services as they are).
"""

TOKEN = 3
SECONDS = 80
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive web ocf:drill:Trace op monitor interval=5s
location web-home web 100: n2
property no-quorum-policy=freeze
"""


def steps(c):
    failures = {
        "daemon": lambda: c.signal("n2", "KILL"),
        "corosync": lambda: c.signal("n2", "KILL", "corosync"),
        "network": lambda: c.cut_link("n2"),
    }
    c.start(web="n2")
    for name, fail in failures.items():
        if not c.is_on("n2"):
            c.may_fence()
            c.boot("n2")
            c.start_daemon("n2")
            c.wait_running("web", "n2")
            c.settle()
        c.mark()
        c.forbid("n2 web stop begins", f"n2 stops web without its {name}")
        c.run("n2", f"crm_attribute --node n1 --name next-failure --update {name}")
        c.may_fence("n2")
        fail()
        c.wait("n[13] web start done", f"web does not start elsewhere when the {name} fails")
        c.settle()
        c.expect(len(c.seen("n. fence power reboot n2 begins")) == 1, "n2 is not fenced exactly once")
        kept = c.run("n1", "crm_attribute --node n1 --name next-failure --query --quiet")
        c.expect(kept == name, "an acknowledged change is lost")
