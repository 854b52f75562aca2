"""Changes of a delayed attribute on two nodes take effect together.

Situation: web follows the best value of `reach`, which has a delay of 10 s. The value falls on the node of web,
and 4 s later on the other node as well.
Right result: web stays where it is. When the value later falls on its node alone, it moves.
Rules: ATTR-8 (a delay belongs to the name), ATTR-7 (a changed value leads to a decision).
"""

NODES = 2
SECONDS = 55
CONFIG = """
node 1: n1
node 2: n2
primitive power stonith:fence_drill params pcmk_host_list="n1 n2"
primitive web ocf:drill:Trace meta resource-stickiness=100
location needs-reach web rule -inf: not_defined reach
location best-reach web rule reach: defined reach
"""


def steps(c):
    def report(node, value):
        c.run(node, f"attrd_updater --name reach --update-both {value} --delay 10s")

    c.start()
    report("n1", 2000)
    report("n2", 2000)
    c.wait("n. web start done", "web does not start")
    c.settle()
    home, other = ("n1", "n2") if c.where("web") == ["n1"] else ("n2", "n1")

    c.mark()
    report(home, 1000)
    c.watch(4)
    report(other, 1000)
    c.expect(not c.happens("n. web stop begins", within=20), "web moves, although both nodes lost the same")
    report(home, 500)
    c.wait_running("web", other)
