"""Of two nodes with a quorum device, the one that is cut off fences nobody.

Situation: the coordinator runs web, and loses its network. It can still use the fence device, which is slow.
Its corosync-qdevice hangs, so corosync reports the new quorum long after the new members.
Right result: the other node gets quorum, fences the coordinator, and starts web.
Rules: NODE-44 (no fencing on the quorum of former members), NODE-17 (corosync alone says who has quorum).
"""

QUORUM_DEVICE = True
TOKEN = 3
SECONDS = 65
NODES = 2
CONFIG = """
node 1: n1
node 2: n2
primitive power stonith:fence_drill params pcmk_host_list="n1 n2"
primitive web ocf:drill:Trace op monitor interval=5s
property stonith-timeout=120s
"""


def steps(c):
    c.start()
    loser, winner = c.coordinator_first()
    c.admin("n1", f"configure location web-home web 100: {loser}")
    c.wait_running("web", loser)
    c.wait(
        lambda: all("Total votes:      3" in c.run(node, "corosync-quorumtool") for node in c.nodes),
        "the quorum device does not vote",
    )
    c.mark()
    c.may_fence(loser)
    c.set_device("power", "hangs")
    c.signal(loser, "STOP", "qdevice")
    c.cut_link(loser)
    c.watch(45)  # longer than corosync waits for the quorum device
    c.set_device("power", "works")
    c.wait(f"{winner} fence power reboot {loser} done", f"{loser} is not fenced", within=90)
    c.wait_running("web", winner)
