"""A removal that is refused after its resource has stopped says so.

Situation: all disks fill up while web stops for its removal.
Right result: the command fails, and says that web stays stopped.
"""

NOT_UNDER_PACEMAKER = "it answers before it writes"
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive web ocf:drill:Trace op monitor interval=5s
"""
FOLDER = "/var/lib/pengine/configuration"


def steps(c):
    c.boot(*c.nodes)
    for node in c.nodes:
        c.run(node, f"mkdir {FOLDER} && mount -t tmpfs -o size=1m,mode=700 none {FOLDER}")
    c.start_daemon(*c.nodes)
    c.wait_online(*c.nodes)
    c.wait(lambda: c.where("web"), "web does not start")
    c.settle()

    (home,) = c.where("web")
    c.hold(home, "web", "stop")
    c.write("remove.sh", "cibadmin --delete --xml-text '<primitive id=\"web\"/>' >/srv/answer 2>&1")
    c.launch("n1", "removal", "sh /srv/remove.sh")
    c.wait(f"{home} web stop begins", "web is not stopped first")
    for node in c.nodes:
        c.attempt(node, f"cat /dev/zero >{FOLDER}/filler")
    c.release(home, "web", "stop")
    c.wait(lambda: not c.runs("n1", "removal"), "the command gets no answer")
    c.expect("stay stopped" in c.read("answer"), f"the answer is '{c.read('answer')}'")
