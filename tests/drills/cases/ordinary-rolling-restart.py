"""The daemons can be restarted one after the other without fencing.

Situation: each node in turn leaves in order and joins again.
Right result: each daemon exits with 0, web runs on another node meanwhile, and in the end it is on n2 again.
Rules: NODE-9 (a node that leaves stops its services, and is not fenced),
NODE-12 (the request does not affect the next run).
"""

CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive web ocf:drill:Trace op monitor interval=5s
location web-home web 100: n2
"""


def steps(c):
    c.start(web="n2")
    c.forbid("n. daemon ends [^0].*", "a daemon exits with an error")
    for node in c.nodes:
        c.stop_daemon(node)
        c.expect(node not in c.where("web"), f"{node} has left web running")
        c.wait(lambda: c.where("web"), f"web does not run while {node} is away")
        c.start_daemon(node)
        c.wait_online(*c.nodes)
        c.wait_running("web", "n2")
        c.settle()
