"""The status names the node whose corosync has forgotten the quorum device, and only that one.

Situation: n2 shuts down, and n1 gives up the device as 'pengine cluster go-on-alone' does. n2 returns. Later its
corosync-qdevice stops. Then corosync is reloaded, and corosync-qdevice is started on both nodes.
Right result: an alarm about n1, which ends after the repair. n2 is never said to have forgotten the device.
Rules: NODE-99.
"""

NOT_UNDER_PACEMAKER = "its status says nothing about votes"
QUORUM_DEVICE = True
SECONDS = 90
NODES = 2
CONFIG = """
node 1: n1
node 2: n2
primitive power stonith:fence_drill params pcmk_host_list="n1 n2"
primitive web ocf:drill:Trace op monitor interval=5s
location web-home web 100: n1
"""
ALARM = "the vote of the quorum device is missing"
FORGOTTEN = "corosync on n1 runs without the quorum device"


def status(c, node="n1"):
    return " ".join(c.ask(node, "pengine status").output.split())


def steps(c):
    c.start(web="n1")
    c.stop_daemon("n2")
    c.power_off("n2")
    c.wait(lambda: "n2" not in c.ask("n1", "corosync-quorumtool -l").output, "corosync does not miss n2")
    c.signal("n1", "TERM", "qdevice")
    c.wait("n1 qdevice ends .*", "corosync-qdevice does not end")
    c.run("n1", "corosync-cmapctl -D quorum.device. && corosync-quorumtool -e 1")
    c.boot("n2")
    c.start_daemon("n2")
    c.wait_online(*c.nodes)
    for node in c.nodes:
        c.wait(lambda node=node: FORGOTTEN in status(c, node), f"{node} does not name n1")
    c.expect("return-to-normal" in status(c), f"the advice is missing: {status(c)}")

    c.signal("n2", "TERM", "qdevice")
    c.wait(lambda: ":stopped:" in c.visible("n2", "corosync-votes"), "n2 doesn't record that the device is stopped")
    with_both_faults = status(c)

    c.run("n1", "corosync-cfgtool -R")
    for node in c.nodes:
        c.launch(node, "qdevice", "corosync-qdevice -f")
    c.wait(lambda: ALARM not in status(c), "the alarm outlasts the repair")
    c.expect(FORGOTTEN in with_both_faults, f"the status confuses the two faults: {with_both_faults}")
