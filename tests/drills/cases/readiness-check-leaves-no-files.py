"""The check of a spare node doesn't spoil the failover to it.

Situation: a group of the stock agents symlink and anything. The service logs below the link. The validate-all of
anything creates the directory of the log. After a while, the node of the group goes into standby.
Right result: nothing is at the place of the link on the spare node, so the group starts there.
Rules: NODE-98 (a check starts nothing, and a path is unknown if a resource provides it).
"""

SECONDS = 50
NODES = 2
CONFIG = """
node 1: n1
node 2: n2
primitive power stonith:fence_drill params pcmk_host_list="n1 n2"
primitive link ocf:heartbeat:symlink params link=/var/lib/shop target=/srv/shop
primitive shop ocf:heartbeat:anything \
    params binfile=/usr/bin/sleep cmdline_options=987 pidfile=/run/shop.pid logfile=/var/lib/shop/logs/shop.log
group site link shop
location site-home site 100: n1
"""


def serves(c, node):
    return c.ask(node, "pgrep -xf '/usr/bin/sleep 987'").status == 0


def steps(c):
    c.boot(*c.nodes)
    c.run("n1", "mkdir -p /srv/shop/logs")
    c.start_daemon(*c.nodes)
    c.wait_online(*c.nodes)
    c.wait(lambda: serves(c, "n1"), "shop does not start")
    c.watch(20)
    found = c.attempt("n2", "find /var/lib/shop")
    c.admin("n1", "node standby n1")
    has_moved = c.happens(lambda: serves(c, "n2"), within=20)
    c.attempt("n1", "crm_mon -1")
    c.expect(has_moved, f"shop does not start on n2, which had: {found.output.split()}")
    c.expect(found.status != 0, f"n2 had files before the start: {found.output.split()}")
