"""The long wait of a planned restart takes the advised maintenance, and ends when the machine is lost.

Situation: the coordinator's next daemon doesn't start. A person begins and ends a maintenance. Then it loses power.
Right result: nothing happens before the power loss. After it, web is recovered at once.
Rules: NODE-52, NODE-53.
"""

from rig.restart import begin_restart, mock_systemd

NOT_UNDER_PACEMAKER = "Pacemaker has no such restart"
SECONDS = 60
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive web ocf:drill:Trace op monitor interval=3s
"""


def steps(c):
    c.start()
    mock_systemd(c)
    node, other, _ = c.coordinator_first()
    c.admin(other, f"configure location web-home web 100: {node}")
    c.wait_running("web", node)
    c.settle()
    c.mark()
    c.forbid("n. web (start|stop) begins", "web is interrupted")
    begin_restart(c, node)
    c.watch(13)
    c.run(other, "timeout 15 pengine property maintenance-mode=true")
    c.attempt(other, "pengine status")
    c.attempt(other, "timeout 15 pengine property maintenance-mode=false --force")
    c.watch(3)
    c.mark()
    c.may_fence(node)
    c.power_off(node)
    c.wait("n. web start done", "web is not recovered", within=30)
