"""A crash of the daemon does no harm while the agents' run directory is full, or after it was emptied.

Situation: /run/resource-agents is full on n2, and is emptied on n3. On each, the daemon crashes while web starts and is
already told to move on. Later all daemons crash.
Right result: web starts elsewhere only when it has finished its start and has stopped. No attribute is lost.
Rules: NODE-51, NODE-54, NODE-1.
"""

NOT_UNDER_PACEMAKER = "Pacemaker fences a node whose daemon crashes"
SECONDS = 50
CANNOT_BEAR = {"crash": "it has as many crashes as a cluster waits for"}
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive web ocf:drill:Trace op monitor interval=3s
location home web 100: n1
op_defaults timeout=300s
"""
FOLDER = "/run/resource-agents"
MISHAPS = {"n2": f"! cat /dev/zero >{FOLDER}/filling", "n3": f"find {FOLDER} -mindepth 1 -delete"}


def steps(c):
    c.boot(*c.nodes)
    c.run("n2", f"mkdir -p {FOLDER} && mount -t tmpfs -o size=1m,mode=755 none {FOLDER}")
    c.start_daemon(*c.nodes)
    c.wait_online(*c.nodes)
    c.wait_running("web", "n1")
    for node, mishap in MISHAPS.items():
        c.mark()
        c.run(node, mishap)
        c.hold(node, "web", "start")
        c.run("n1", f"pengine resource move web {node}")
        c.wait(f"{node} web start begins", "web does not move")
        c.run("n1", "pengine resource move web n1")
        c.crash_daemon(node)
        c.watch(3)
        c.expect(not c.seen("n1 web start begins"), "web starts on two nodes at once")
        c.release(node, "web", "start")
        c.wait("n1 web start done", "web does not return")
    for node, mishap in MISHAPS.items():
        c.run(node, f"{mishap}; attrd_updater --name mark --update 1")
    c.wait(lambda: c.attempt("n3", f"ls {FOLDER}/.pengined-*/memo/memo.jsonl").status == 0, "n3 writes no new memo")
    for node in c.nodes:
        c.signal(node, "KILL")
        c.wait_ended(node)
    c.start_daemon(*c.nodes)
    c.wait_online(*c.nodes)
    c.expect(all(c.attribute(node, "mark") == "1" for node in MISHAPS), "an attribute is lost")
