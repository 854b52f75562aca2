"""A remote node that is added with a mistake disturbs nothing, and can be deleted again.

Situation: web runs on n1. r1 is added while it has another key, and later gets the right one. At last it is deleted.
Right result: nobody is fenced, and the status names the key. After a cleanup web moves to r1. The deletion moves it
back, and r1 is no longer listed.
Rules: REMOTE-22, REMOTE-36, NODE-41.
"""

NOT_UNDER_PACEMAKER = "Pacemaker fences a new remote node that it can't connect"
NODES = 2
REMOTES = 1
CONFIG = """
node 1: n1
node 2: n2
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 r1"
primitive web ocf:drill:Trace op monitor interval=3s
location web-first web 10: n1
"""


def steps(c):
    c.boot(*c.nodes)
    c.start_daemon(*c.nodes)
    c.wait_running("web", "n1")
    c.write("key", "another key, which is long enough")
    c.boot_remote("r1", variables="PCMK_authkey_location=/srv/key")
    c.mark()
    c.forbid(".. web stop begins", "web is disturbed")
    status, output = c.attempt("n1", "pengine configure primitive r1 ocf:pacemaker:remote --wait")
    c.expect(status == 1 and "another key" in output, f"the command says: {output}")
    c.wait(lambda: c.visible("n1", "fail-count-r1#start_0") and c.visible("n2", "fail-count-r1#start_0"), "no failure")
    c.expect("another key" in c.attempt("n2", "pengine status").output, "the status does not name the key")

    c.mark()
    c.stop_daemon("r1")
    c.start_daemon("r1")
    c.admin("n1", "resource cleanup r1 --wait")
    c.admin("n1", "resource move web r1 --wait")
    c.expect(c.where("web") == ["r1"], "--wait returns before web has moved")

    c.admin("n1", "resource clear web --wait")
    c.expect("no node" not in c.admin("n1", "configure location web-there web 50: r1 --wait"), "r1 is unknown")
    c.admin("n1", "node maintenance r1 on --wait")
    c.expect(c.attempt("n1", "pengine configure delete r1").status, "r1 is deleted in maintenance")
    c.admin("n1", "node maintenance r1 off --wait")
    c.admin("n1", "configure delete r1 --wait")
    c.wait_running("web", "n1")
    c.wait(
        lambda: "r1" not in c.run("n2", "crm_mon --one-shot --include nodes --exclude failures"), "r1 is still listed"
    )
