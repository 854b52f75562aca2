"""An interrupted transition still sends the post notifications of a cloned group.

Situation: an attribute changes while the group starts on n3, and again while n3 is being fenced.
Right result: the other instances get post-start, and after the fencing post-stop.
Rules: NODE-30 (post notifications are sent after an interruption), NODE-29 (an interruption kills no agent).
"""

SECONDS = 50
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive disk ocf:drill:Trace
primitive db ocf:drill:Trace op start interval=0 timeout=120s
group stack disk db
clone stacks stack meta notify=true
location not-on-n3 stacks -inf: n3
"""


def steps(c):
    def interrupt(value):
        c.run("n1", f"attrd_updater --name position --update {value}")
        c.wait(lambda: c.visible("n1", "position") == value, "the attribute is not set")
        c.watch(2)

    c.start(db="n1 n2")
    c.hold("n3", "db", "start")
    c.admin("n1", "configure delete not-on-n3")
    c.wait("n3 db start begins", "the group does not start on n3")
    interrupt("1")
    c.release("n3", "db", "start")
    for node in c.nodes:
        c.wait(f"{node} db post-start done", f"db on {node} gets no post-start", within=30)
    c.expect(len(c.seen("n3 db start begins")) == 1, "the start is repeated")
    c.settle()

    c.mark()
    c.may_fence("n3")
    c.set_device("power", "hangs")
    c.power_off("n3")
    c.wait("n. fence power reboot n3 begins", "n3 is not fenced")
    interrupt("2")
    c.set_device("power", "works")
    for node in ("n1", "n2"):
        c.wait(f"{node} db post-stop done", f"db on {node} gets no post-stop", within=30)
