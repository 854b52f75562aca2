"""A change that is refused as "not made" doesn't take effect later.

Situation: the disks of n1 and n2 are full, and that of n3 has room for one more file. A stop of web is refused.
The administrator makes room everywhere. Later the daemon of n3 is restarted gracefully.
Right result: web goes on.
Rules: NODE-20 (full disks).
"""

NOT_UNDER_PACEMAKER = "it answers before it writes"
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive web ocf:drill:Trace op monitor interval=5s
location web-home web 100: n2
"""
FOLDER = "/var/lib/pengine/configuration"


def steps(c):
    c.boot(*c.nodes)
    for node in c.nodes:
        c.run(node, f"mkdir {FOLDER} && mount -t tmpfs -o size=1m,mode=700 none {FOLDER}")
    c.start_daemon(*c.nodes)
    c.wait_online(*c.nodes)
    c.wait_running("web", "n2")
    c.settle()

    for node in c.nodes:
        c.attempt(node, f"cat /dev/zero >{FOLDER}/filler")
    c.run("n3", f"truncate --size=-4096 {FOLDER}/filler")
    status, answer = c.attempt("n1", "pengine resource stop web")
    c.expect(status != 0, "the stop is acknowledged, although only one node can save it")
    c.watch(3)
    for node in c.nodes:
        c.run(node, f"rm {FOLDER}/filler")
    c.watch(10)

    c.forbid("n2 web stop begins", f"web stops, although the answer was '{answer[:60]}'")
    c.stop_daemon("n3")
    c.start_daemon("n3")
    c.wait_online(*c.nodes)
    c.settle()
