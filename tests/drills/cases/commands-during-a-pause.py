"""Commands during the restart of a daemon interrupt nothing, and the answers stay true.

Situation: the daemon of n2 is killed. Meanwhile web is refreshed, and somebody tries to delete mail.
Right result: web is not shown as stopped, and nobody blames corosync. The removal is cancelled without a stop.
Rules: NODE-50, NODE-51.
"""

NOT_UNDER_PACEMAKER = "Pacemaker fences a node whose daemon crashes"
SECONDS = 25
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive web ocf:drill:Trace op monitor interval=10s
primitive mail ocf:drill:Trace op monitor interval=10s
location home /web|mail/ 100: n2
property daemon-restart-timeout=120s
"""


def steps(c):
    c.start(web="n2", mail="n2")
    c.forbid("n. (web|mail) stop begins", "a service is interrupted")
    c.signal("n2", "KILL")
    c.wait(lambda: c.visible("n2", "#awaited-daemon", "n1"), "the cluster does not wait for the daemon")
    c.run("n1", "pengine resource refresh web")
    c.expect("Stopped" not in c.attempt("n1", "pengine status").output, "a running service is shown as stopped")
    c.expect("token" not in c.attempt("n1", "pengine explain n2").output, "corosync is blamed")
    c.launch("n1", "removal", "pengine configure delete mail")
    c.wait(lambda: "Stopped" in c.run("n1", "pengine configure show mail"), "the removal does not begin")
    c.start_daemon("n2")
    c.wait(lambda: "Stopped" not in c.run("n1", "pengine configure show mail"), "the removal is not cancelled")
    c.settle()
