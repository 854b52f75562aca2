"""One probe that hangs does not keep unrelated services down.

Situation: the site has small machines, and has set node-action-limit=2. After a power cut the cluster starts before the
file server, so the probe of archive hangs on n2. Its timeout is five minutes. web and mail don't need the file server.
Right result: web and mail start within 40 seconds, because n2 has a second place for their actions.
Rules: EXEC-38, NODE-33.
"""

SECONDS = 70
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive archive ocf:drill:Trace op monitor interval=10s timeout=300s
primitive mail ocf:drill:Trace op monitor interval=5s
primitive web ocf:drill:Trace op monitor interval=5s
property node-action-limit=2
"""


def steps(c):
    c.boot(*c.nodes)
    c.hold("n2", "archive", "probe")
    c.start_daemon(*c.nodes)
    c.wait_online(*c.nodes)
    c.wait("n2 archive probe begins", "archive is not probed")
    c.wait(lambda: c.where("web") and c.where("mail"), "web or mail waits for the probe of archive", within=40)
    c.release("n2", "archive", "probe")
    c.wait(lambda: c.where("archive"), "archive does not start")
