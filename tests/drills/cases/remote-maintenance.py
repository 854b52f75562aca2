"""The daemon of a remote node in maintenance can be restarted, and a remote node is fenced on request.

Situation: r1 runs web, and is put into maintenance. Its daemon is restarted. The maintenance ends. Later the
administrator fences r1.
Right result: the daemon exits at once, and web keeps running. After the maintenance it is monitored again. After the
fencing it starts elsewhere, and r1 is fenced only once.
Rules: REMOTE-43, REMOTE-34, REMOTE-35.
"""

NODES = 2
REMOTES = 1
SECONDS = 50
CONFIG = """
node 1: n1
node 2: n2
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 r1"
primitive r1 ocf:pacemaker:remote op monitor interval=5s timeout=15s op start interval=0 timeout=10s
primitive web ocf:drill:Trace op monitor interval=3s
location web-home web 100: r1
"""


def steps(c):
    c.start(web="r1")
    c.forbid(".. web (start|stop) begins", "web is disturbed")
    c.run("n1", "crm_attribute --node r1 --name maintenance --update true && crm_resource --wait")
    c.stop_daemon("r1")
    c.watch(6 if c.under_pacemaker else 25)  # longer than a start of the connection on each node
    if not c.under_pacemaker:
        c.expect(c.attempt("n1", "pengine configure delete r1").status, "r1 is deleted while web runs there")
    c.start_daemon("r1")
    c.run("n1", "crm_attribute --node r1 --name maintenance --delete")
    c.wait_online("r1")
    c.settle()
    c.mark()
    c.crash("r1", "web")
    c.wait("r1 web start done", "the crash of web is not noticed", within=30)

    c.mark()
    c.may_fence("r1")
    c.run("n2", "stonith_admin --reboot r1")
    c.wait("n. web start done", "web does not start elsewhere")
    if not c.under_pacemaker:  # it fences r1 again when the last start of the connection has failed
        c.watch(25)
        c.expect(len(c.seen("n. fence power reboot r1 begins")) == 1, "r1 is fenced again")
