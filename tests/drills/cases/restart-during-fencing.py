"""A restart of the daemon is refused while a fencing is under way, because the next coordinator would repeat that.

Situation: a stop has failed on n3, and the device is slow. The command is given on the node that calls the device.
Right result: the command is refused, and works again after the fencing.
Rules: NODE-53.
"""

from rig.restart import RESTART, mock_systemd

NOT_UNDER_PACEMAKER = "Pacemaker has no such restart"
TOKEN = 3
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive web ocf:drill:Trace op monitor interval=3s
location web-home web 100: n3
"""
CANNOT_BEAR = {"crash": "recent crashes are another reason to refuse"}


def steps(c):
    c.start(web="n3")
    mock_systemd(c)
    c.may_fence("n3")
    c.set_device("power", "hangs")
    c.make_fail("n3", "web", "stop")
    c.crash("n3", "web")
    c.wait("n. fence power reboot n3 begins", "n3 is not fenced")
    caller = c.seen("(?P<part>n.) fence power reboot n3 begins")[0]
    refusal = c.attempt(caller, RESTART)
    c.expect(refusal.status != 0 and "a fencing is under way" in refusal.output, f"the command says: {refusal.output}")
    c.set_device("power", "works")
    c.wait("n[12] web start done", "web is not recovered")
    c.run(caller, f"{RESTART} --dry-run")
