"""Delays, privacy, sums and patterns of transient attributes work across nodes.

Situation: two nodes update attributes with the options of attrd_updater.
Right result: see the comments of the steps.
Rules: ATTR-9 (who sets a delay, and what a change of it does), ATTR-10 (the first update decides about privacy),
ATTR-11 (value++ adds, and C++ does not), ATTR-14 (--pattern and --refresh).
"""

NODES = 2
CONFIG = """
node 1: n1
node 2: n2
primitive power stonith:fence_drill params pcmk_host_list="n1 n2"
primitive web ocf:drill:Trace
"""


def steps(c):
    def update(node, words):
        c.run(node, f"attrd_updater {words}")

    def becomes(name, values, complaint):
        c.wait(lambda: [c.visible(node, name) for node in c.nodes] == values, complaint, within=20)

    def stays(name, values, complaint):
        c.watch(2)
        c.expect([c.visible(node, name) for node in c.nodes] == values, complaint)

    c.start()
    # The first update sets the delay for all nodes. A change of the delay shows all waiting values.
    option = "--update-both" if c.under_pacemaker else "--update"  # 2.1.5 ignores --delay beside --update
    update("n1", f"--name reach {option} 1 --delay 600s")
    c.wait(lambda: c.attribute("n1", "reach", asked_on="n2"), "n2 does not learn of the attribute")
    update("n2", "--name reach --update 2")
    stays("reach", [None, None], "a value does not wait for its delay")
    update("n1", "--name reach --update-delay --delay 500s")
    becomes("reach", ["1", "2"], "a changed delay does not show all values")

    # A deletion waits, too, until a refresh.
    update("n2", "--name reach --delete")
    stays("reach", ["1", "2"], "a deletion does not wait for the delay")
    update("n2", "--refresh")
    becomes("reach", ["1", None], "--refresh does not end the wait")

    # A plain update adds no delay later.
    update("n1", "--name quick --update 1")
    update("n1", "--name quick --update 2 --delay 600s")
    becomes("quick", ["2", None], "a later update has added a delay")

    # A private name is private on all nodes.
    update("n1", "--name position --update 1 --private")
    c.wait(lambda: c.attribute("n1", "position", asked_on="n2"), "n2 can't query a private attribute")
    update("n2", "--name position --update 2")
    stays("position", [None, None], "a private attribute becomes visible")

    # Only the word "value" makes a sum.
    for value in ("5", "value++", "value+=10"):
        update("n1", f"--name sum --update {value}")
    update("n2", "--name sum --update C++")
    becomes("sum", ["16", "C++"], "the sums are wrong")

    if c.under_pacemaker:  # 2.1.5 has no --pattern
        return
    # A pattern touches the matching attributes of one node.
    update("n1", "--pattern '^su' --update 0")
    becomes("sum", ["0", "C++"], "--pattern does not update")
    update("n1", "--pattern '^su' --delete")
    becomes("sum", [None, "C++"], "--pattern does not delete")
    c.expect(c.visible("n1", "quick") == "2", "--pattern has touched another attribute")
