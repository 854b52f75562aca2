"""One damaged file does not keep a cluster down whose other nodes have the whole configuration.

Situation: the daemon of n1 has been restarted since the last change. All nodes lose power, and the newest file with the
configuration is damaged on n1, which boots first.
Right result: web starts as soon as the others have joined, and the cluster is not in maintenance.
Rules: NODE-77 (a damaged configuration), NODE-26 (which of two configurations wins).
"""

NOT_UNDER_PACEMAKER = "it has no such files"
SECONDS = 60
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive web ocf:drill:Trace op monitor interval=5s
primitive batch ocf:drill:Trace op monitor interval=5s
"""
FILES = "/var/lib/pengine/configuration/generation-*.xml"


def steps(c):
    c.start()
    c.admin("n1", "resource stop batch --wait")
    c.stop_daemon("n1")
    c.start_daemon("n1")
    c.wait_online(*c.nodes)
    c.settle()
    c.power_off(*c.nodes)

    c.mark()
    c.forbid("n. batch start begins", "batch is started again")
    c.boot(*c.nodes)
    c.run("n1", f"grep -o ' epoch=\"[0-9]*\"' {FILES} | tail -n 4")
    c.run("n1", f"ls {FILES} | tail -n 1 | xargs truncate -s 100")
    c.start_daemon("n1")
    c.watch(3)
    c.start_daemon("n2", "n3")
    c.wait_online(*c.nodes)
    c.settle()
    c.expect("maintenance" not in c.admin("n2", "configure show"), "one damaged file puts the cluster into maintenance")
    c.wait(lambda: c.where("web"), "web does not start")
