"""A change that was never acknowledged doesn't undo one that was.

Situation: there are two nodes. The coordinator saves a change while its peer hangs, and then crashes. The peer takes
another change. The crashed daemon is back before its node is fenced.
Right result: the peer's change is still there.
"""

NODES = 2
TOKEN = 15
NOT_UNDER_PACEMAKER = "it uses commands of pengine"
CANNOT_BEAR = {"crash": "it has to know which node is the coordinator"}
CONFIG = """
node 1: n1
node 2: n2
primitive power stonith:fence_drill params pcmk_host_list="n1 n2"
primitive web ocf:drill:Trace op monitor interval=5s
"""


def steps(c):
    c.start()
    first, second = c.coordinator_first()
    c.may_fence(first)
    c.set_device("power", "fails")
    c.signal(second, "STOP")
    c.launch(first, "change", "pengine node attribute set n1 rack 1")
    c.wait(lambda: c.attempt(first, "grep -rq '.rack.' /var/lib/pengine/configuration").status == 0, "nothing is saved")
    c.signal(first, "KILL")
    c.wait_ended(first)
    c.signal(second, "CONT")
    c.wait(f"{second} fence power reboot {first} fails", "no fencing is tried")
    c.run(second, "pengine node attribute set n1 room 2 --force")

    c.start_daemon(first)
    c.watch(10)
    c.expect(c.cib(second).find(".//nvpair[@name='room']") is not None, "the acknowledged change is lost")
