"""A node that is renamed without being removed first is shown as online.

Situation: n3 leaves. It gets the name `spare` in corosync's list, and comes back. Its host name stays.
Nobody removes the old name from the cluster. web prefers `spare`. Later that machine loses power.
Right result: `spare` is online and runs web. The machine is fenced only after the loss of power.
"""

SECONDS = 110
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_map="n1:n1;n2:n2;n3:n3;spare:n3"
primitive web ocf:drill:Trace op monitor interval=5s
location web-home web 100: n2
location web-new-home web rule 500: #uname eq spare
"""


def reload(c):
    c.run("n1", "corosync-cfgtool -R")
    c.watch(3)


def rename_n3(c):
    """Take n3 out of corosync's list, and put it back as `spare`."""
    c.stop_daemon("n3")
    c.run("n3", "corosync-cfgtool -H")
    c.wait(lambda: not c.runs("n3", "corosync"), "corosync does not end on n3")
    c.power_off("n3")
    before = c.read("corosync/corosync.conf")
    c.unlist("n3")
    reload(c)
    c.write("corosync/corosync.conf", before.replace("name: n3", "name: spare"))
    reload(c)
    c.boot("n3")
    c.start_daemon("n3")


def steps(c):
    c.start(web="n2")
    rename_n3(c)
    c.wait(lambda: c.watch(1) or "spare" in c.online("n1"), "spare does not come online")
    c.wait_running("web", "n3")
    c.settle()

    c.mark()
    c.may_fence("n3")
    c.power_off("n3")
    c.wait("n2 web start done", "web does not start elsewhere")
    c.expect(c.seen("n. fence power reboot n3 done"), "the machine was not fenced")
