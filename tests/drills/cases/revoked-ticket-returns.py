"""A ticket that was revoked while a node was away stays revoked.

Situation: the daemon of n3 ends while a ticket is granted; its machine stays on. The ticket is revoked.
n1 and n2 reboot together, and all three daemons start.
Right result: web, which needs the ticket, does not start until the ticket is granted again.
Rules: NODE-22 (a daemon that starts brings back no revoked grant).
"""

SECONDS = 55
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive web ocf:drill:Trace op monitor interval=5s
location web-home web 100: n2
rsc_ticket web-needs-ticket site-a: web loss-policy=stop
"""


def steps(c):
    c.start()
    c.run("n1", "crm_ticket --ticket site-a --grant --force")
    c.wait_running("web", "n2")
    c.settle()
    c.stop_daemon("n3")
    c.run("n1", "crm_ticket --ticket site-a --revoke --force")
    c.wait_running("web")
    c.settle()

    c.mark()
    c.forbid("n. web start begins", "web starts although its ticket was revoked")
    c.stop_daemon("n1")
    c.stop_daemon("n2")
    c.power_off("n1", "n2")
    c.boot("n1", "n2")
    c.start_daemon("n3", "n1", "n2")
    c.wait_online(*c.nodes)
    c.watch(15)

    c.mark()
    c.run("n1", "crm_ticket --ticket site-a --grant --force")
    c.wait_running("web", "n2")
