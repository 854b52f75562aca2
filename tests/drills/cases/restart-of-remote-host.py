"""A long planned restart of a host interrupts nothing on its remote node, and loses no failure there.

Situation: n2 has the connection of r1. Its daemon stays away for 35 seconds, and mail crashes on r1 meanwhile.
Right result: nobody is fenced, web is not touched, r1 keeps its attribute, and mail is recovered afterwards.
Rules: NODE-53, REMOTE-31.
"""

from rig.restart import begin_restart, end_restart, mock_systemd

NOT_UNDER_PACEMAKER = "Pacemaker has no such restart"
REMOTES = 1
SECONDS = 80
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3 r1"
primitive r1 ocf:pacemaker:remote op monitor interval=5s timeout=15s
primitive web ocf:drill:Trace op monitor interval=3s
primitive mail ocf:drill:Trace op monitor interval=3s
location home /web|mail/ 100: r1
location r1-host r1 100: n2
"""


def steps(c):
    c.start(web="r1", mail="r1")
    mock_systemd(c)
    c.run("n1", "attrd_updater --node r1 --name position --update 7")
    c.forbid(".. web (start|stop) begins", "web is interrupted")
    begin_restart(c, "n2")
    c.crash("r1", "mail")
    c.watch(35)
    end_restart(c, "n2")
    c.wait("r1 mail start done", "mail is not recovered", within=20)
    c.expect(c.attribute("r1", "position", "n1") == "7", "r1 has lost its attribute")
    c.settle()
