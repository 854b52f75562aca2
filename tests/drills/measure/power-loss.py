"""Measures the downtime after a power loss in a cluster of two, with corosync's default consensus and a short one.

The trace gets lines "# figure NAME SECONDS". The agents take no time. Corosync is reloaded between the two, as
`pengine cluster join` does when it takes the short consensus back.
"""

from rig.trace import record

NODES = 2
TOKEN = 3
CONSENSUS_MS = 500
SECONDS = 90
CONFIG = """
node 1: n1
node 2: n2
primitive power stonith:fence_drill params pcmk_host_list="n1 n2"
primitive web ocf:drill:Trace op monitor interval=10s
location web-home web 100: n2
"""


def time_of(c, ending):
    return float([line for line in c.read("trace").splitlines() if line.endswith(ending)][-1].split()[0])


def lose_power(c):
    c.settle()
    c.mark()
    c.may_fence("n2")
    consensus = c.run("n1", "corosync-cmapctl -g runtime.config.totem.consensus").split()[-1]
    c.power_off("n2")
    c.wait("n1 web start done", "web does not start on n1")
    downtime = time_of(c, "n1 web start done") - time_of(c, "n2 machine off by-drill")
    device = time_of(c, "reboot n2 done") - time_of(c, "reboot n2 begins")
    record(f"# figure power-loss-with-consensus-{consensus} {downtime:.2f}")
    record(f"# figure fence-device {device:.2f}")


def steps(c):
    c.start(web="n2")
    lose_power(c)
    c.edit_corosync_conf(r"\s*consensus: \d+", "")
    c.run("n1", "corosync-cfgtool -R")
    c.boot("n2")
    c.start_daemon("n2")
    c.wait("n2 web start done", "web does not return to n2")
    lose_power(c)
