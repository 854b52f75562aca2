"""When all looks well again, explain still tells why a service has moved, and why a node was rebooted.

Situation: web crashes twice on n2, leaves it, and returns when the failures expire. Later its stop fails there.
Right result: explain names the threshold, the expiry and the missing stickiness. On n2 itself, it names the stop.
Rules: NODE-1 (a node is fenced before its services start elsewhere).
"""

SECONDS = 60
NOT_UNDER_PACEMAKER = "it asks pengine"
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive web ocf:drill:Trace op monitor interval=2s meta migration-threshold=2
location web-home web 100: n2
location web-spare web 50: n1
"""


def steps(c):
    def explains(node, subject, *parts):
        c.settle()
        answer = " ".join(c.run(node, f"pengine explain {subject} --live").split())
        c.expect(all(part in answer for part in parts), f"the answer lacks one of {parts}: {answer}")

    c.start(web="n2")
    c.crash("n2", "web")
    c.wait_running("web", "n2")
    explains("n3", "web", "recover web on n2", "below the threshold (migration-threshold=2")
    c.crash("n2", "web")
    c.wait_running("web", "n1")
    c.run("n1", "pengine resource meta web failure-timeout=5s")
    c.wait_running("web", "n2")
    explains("n3", "web", "move web from n1 to n2", "has expired (failure-timeout=5s", "stickiness is too low")

    c.may_fence("n2")
    c.make_fail("n2", "web", "stop")
    c.run("n1", "pengine resource ban web n2")
    c.wait_running("web", "n1")
    c.boot("n2")
    c.mark()
    c.start_daemon("n2")
    c.wait("n2 web probe .*", "n2 does not join")
    explains("n2", "n2", "n2 is online", "n2 was last fenced at", "The stop of web failed on n2")
