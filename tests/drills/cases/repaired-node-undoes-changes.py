"""A node that returns from a repair does not take away what the running node was given meanwhile.

Situation: there are two nodes. n2 is shut down for an update, and one attribute is set. Then n1 breaks. n2 boots, and
an administrator lets it have quorum. It fences n1, and runs web. Over time, db is added and tuned with Pacemaker's
tools, which report success. At last n1 is repaired, and joins.
Right result: db stays in the configuration, and goes on. The status of both nodes says that the configuration of n1 was
set aside. Its commands show the lost attribute, and dismiss the note.
Rules: NODE-26, NODE-48, NODE-55.
"""

import re

NODES = 2
SECONDS = 90
CONFIG = """
node 1: n1
node 2: n2
primitive power stonith:fence_drill params pcmk_host_list="n1 n2"
primitive web ocf:drill:Trace op monitor interval=5s
property dc-deadtime=5s
"""
DB = '<primitive id="db" class="ocf" provider="drill" type="Trace"/>'


def steps(c):
    c.start()
    c.stop_daemon("n2")
    c.power_off("n2")
    c.watch(12)
    c.run("n1", "crm_attribute --node n2 --name rack --update 7")
    c.watch(2)
    c.power_off("n1")

    c.may_fence("n1")
    c.boot("n2")
    c.run("n2", "corosync-cmapctl -s quorum.cancel_wait_for_all u8 1")
    c.start_daemon("n2")
    c.wait_running("web", "n2", within=90)
    c.run("n2", f"cibadmin --create --scope resources --xml-text '{DB}'")
    for value in (100, 200, 300, 400):
        c.run("n2", f"crm_resource --resource db --meta --set-parameter resource-stickiness --parameter-value {value}")
    c.wait_running("db", "n2")
    c.settle()

    c.mark()
    c.may_fence()
    c.forbid("n2 db stop begins", "db is stopped when the repaired node joins")
    c.boot("n1")
    c.start_daemon("n1")
    c.wait_online(*c.nodes)
    c.settle()
    c.expect(c.cib("n2").find(".//primitive[@id='db']") is not None, "db has left the configuration")
    if c.under_pacemaker:  # which drops the other configuration silently
        return

    def notes():
        return ["set aside" in c.attempt(node, "pengine status").output for node in c.nodes]

    c.wait(lambda: all(notes()), "the status does not say that a configuration was set aside")
    status = " ".join(c.attempt("n2", "pengine status").output.split())
    compare, dismiss = re.findall("'(pengine (?:configure diff|node attribute) [^']*)'", status)
    difference = c.run("n1", compare)
    c.expect(re.search(r"^\+ .*rack=7", difference, re.MULTILINE), f"the difference lacks the attribute: {difference}")
    c.run("n2", dismiss)
    c.expect(not any(notes()), "the note stays")
