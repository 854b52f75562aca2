"""A node keeps its private and its delayed attributes when another node leaves.

Situation: one node has a private attribute, and one whose delay is not over yet. Another node leaves in order.
The coordinator stays.
Right result: both values are still there, and the delayed one takes effect.
Rules: ATTR-1 and NODE-25 (the nodes that stay keep private and waiting values).
"""

CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive web ocf:drill:Trace
location needs-disk web rule -inf: not_defined disk
"""


def steps(c):
    c.start()
    _, owner, leaver = c.coordinator_first()
    c.run(owner, "attrd_updater --name position --update 42 --private")
    c.run(owner, "attrd_updater --name disk --update-both good --delay 15s")
    c.wait(lambda: c.attribute(owner, "position") == "42", "the attribute is not set")
    c.stop_daemon(leaver)
    c.happens("n. web start done", within=30)
    values = {name: c.attribute(owner, name) for name in ("position", "disk")}
    c.expect(values == {"position": "42", "disk": "good"}, f"after {leaver} has left, {owner} has {values}")
    c.wait_running("web", owner)
