"""A quorum device that is removed or added on purpose does not count as forgotten.

Situation: the device is taken out of corosync.conf, which is reloaded. Then it is added again, and corosync-qdevice is
started on one node after the other.
Right result: the status never advises 'return-to-normal', and has no alarm after either change. web is not disturbed.
Rules: NODE-99.
"""

from rig.corosync_conf import QUORUM_DEVICE as SECTION

NOT_UNDER_PACEMAKER = "its status says nothing about votes"
QUORUM_DEVICE = True
DRESS = "plain"
SECONDS = 70
NODES = 2
CONFIG = """
node 1: n1
node 2: n2
primitive power stonith:fence_drill params pcmk_host_list="n1 n2"
primitive web ocf:drill:Trace op monitor interval=5s
location web-home web 100: n1
"""
ALARM = "the vote of the quorum device is missing"


def steps(c):
    wrong = {}

    def has_alarm(phase):
        status = " ".join(c.ask("n1", "pengine status").output.split())
        if "return-to-normal" in status:
            wrong.setdefault(phase, status)
        return ALARM in status

    def is_recorded(phase, is_voting):
        records = [c.visible(node, "corosync-votes") or "" for node in c.nodes]
        return not has_alarm(phase) and all((":voting:" in record) == is_voting for record in records)

    c.start(web="n1")
    c.forbid("n. web (start|stop) begins", "web is disturbed")
    c.edit_corosync_conf(SECTION, "    two_node: 0\n")
    c.run("n1", "corosync-cfgtool -R")
    c.wait(lambda: not any(c.runs(node, "qdevice") for node in c.nodes), "corosync-qdevice outlasts the reload")
    c.wait(lambda: is_recorded("removal", False), "an alarm or a vote outlasts the removal")

    c.edit_corosync_conf("    two_node: 0\n", SECTION)
    c.run("n1", "corosync-cfgtool -R")
    c.launch("n1", "qdevice", "corosync-qdevice -f")
    c.happens(lambda: has_alarm("addition"), within=25)
    c.launch("n2", "qdevice", "corosync-qdevice -f")
    c.wait(lambda: is_recorded("addition", True), "an alarm outlasts the addition, or a vote is missing")
    c.expect(not wrong, f"the device counts as forgotten during the {' and the '.join(wrong)}: {wrong}")
