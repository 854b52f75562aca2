"""A node that was removed is forgotten, and never fenced.

Situation: n3 leaves, is switched off, and is taken out of corosync's list and of the cluster. Then all daemons restart.
Later n3 is added to the list again, a while before it is switched on.
Right result: the cluster no longer lists n3, fences nobody, and runs web.
Rules: NODE-41 (the cluster forgets a removed node).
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
    c.stop_daemon("n3")
    c.run("n3", "corosync-cfgtool -H")
    c.wait(lambda: not c.runs("n3", "corosync"), "corosync does not end on n3")
    c.power_off("n3")
    with_all = c.read("corosync/corosync.conf")
    c.unlist("n3")
    c.run("n1", "corosync-cfgtool -R")
    c.settle()
    c.admin("n1", "configure delete n3")
    c.attempt("n1", "crm_node --force --remove n3")  # only Pacemaker has and needs this step
    c.wait(lambda: c.cib("n2").find("configuration/nodes/node[@uname='n3']") is None, "n3 is still configured")

    c.stop_daemon("n1")
    c.stop_daemon("n2")
    c.start_daemon("n1", "n2")
    c.wait_online("n1", "n2")
    c.wait_running("web", "n2")
    c.expect(c.cib("n1").find(".//*[@uname='n3']") is None, "n3 is back in the CIB")

    c.write("corosync/corosync.conf", with_all)
    c.run("n1", "corosync-cfgtool -R")
    c.watch(10)
    c.boot("n3")
    c.start_daemon("n3")
    c.wait_online(*c.nodes)
