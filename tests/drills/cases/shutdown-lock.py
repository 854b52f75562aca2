"""With shutdown-lock, a service waits for its node to come back.

Situation: shutdown-lock is true, and n2, which runs web, leaves in order and comes back.
Right result: web stops, starts on no other node, and starts on n2 again.
Rules: NODE-14 (a lock outlasts the absence and the return of its node).
"""

CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive web ocf:drill:Trace op monitor interval=5s
location web-home web 100: n2
property shutdown-lock=true
"""


def steps(c):
    c.start(web="n2")
    c.forbid("n[13] web start begins", "web does not wait for n2")
    c.stop_daemon("n2")
    c.wait_running("web")
    c.watch(15)
    c.start_daemon("n2")
    c.wait_running("web", "n2")
