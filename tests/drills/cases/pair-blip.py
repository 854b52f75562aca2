"""Two nodes with the times of `pengine cluster init` survive a brief network outage.

Situation: the network fails for up to 3.5 seconds, three times.
Right result: nobody is fenced.
Rules: NODE-43.
"""

NODES = 2
TOKEN = 3
SECONDS = 70
CONFIG = """
node 1: n1
node 2: n2
primitive power-n1 stonith:fence_drill params pcmk_host_list=n1
primitive power-n2 stonith:fence_drill params pcmk_host_list=n2
primitive web ocf:drill:Trace op monitor interval=5s
"""


def steps(c):
    c.start()
    c.run("n1", "pengine cluster init --directory /srv/new --here n1 n1=192.0.2.1 n2=192.0.2.2")
    written = c.read("new/corosync.conf")
    c.expect("token" not in written and "consensus" not in written, "init writes other times than this drill has")
    for seconds in (2.5, 3, 3.5):
        c.cut_link("n2")
        c.watch(seconds)
        c.mend_link("n2")
        c.watch(10)
        c.expect(all(c.is_on(node) for node in c.nodes), f"a node is off after {seconds} s without network")
