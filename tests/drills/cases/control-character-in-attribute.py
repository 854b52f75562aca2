"""A node attribute with a control character does no harm.

Situation: an agent puts coloured output of a program into a transient attribute. Later a node restarts its daemon,
and then the node with web loses its power.
Right result: the value is refused or stored. The tools go on working, the node joins, and web moves.
"""

SECONDS = 50
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive web ocf:drill:Trace op monitor interval=5s
"""


def steps(c):
    c.start()
    first, second, third = c.coordinator_first()
    c.admin(first, f"configure location web-home web 100: {first}")
    c.wait_running("web", first)
    c.attempt(second, r"""attrd_updater --name health --update "$(printf '\033[32mok\033[0m')" """)
    c.watch(3)
    c.run(first, "cibadmin --query && crm_mon --one-shot")
    c.stop_daemon(third)
    c.start_daemon(third)
    c.wait_online(third, first, second)
    c.settle()
    c.may_fence(first)
    c.power_off(first)
    c.wait(lambda: c.where("web"), "web stays down")
