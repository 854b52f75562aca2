"""A slow live migration is not taken for a failure.

Situation: web migrates from n2 to n1. Its arrival takes longer than the interval of its monitor.
Right result: migrate_to, migrate_from, a stop on n2, and nothing else. No monitor looks for web meanwhile.
Rules: EXEC-2 (monitors are cancelled before a migration).
"""

NODES = 2
CONFIG = """
node 1: n1
node 2: n2
primitive power stonith:fence_drill params pcmk_host_list="n1 n2"
primitive web ocf:drill:Trace op monitor interval=3s meta allow-migrate=true
location web-home web 100: n2
op_defaults timeout=60s
"""


def steps(c):
    c.start(web="n2")
    c.hold("n1", "web", "migrate_from")
    c.admin("n1", "resource move web n1")
    c.wait("n1 web migrate_from begins", "web does not migrate")
    c.watch(8)
    c.release("n1", "web", "migrate_from")
    c.wait("n2 web stop done", "the migration does not finish")
    c.settle()
    actions = c.seen(r"(?P<part>n. web (start|stop|migrate_\w+)) done")
    c.expect(actions == ["n2 web migrate_to", "n1 web migrate_from", "n2 web stop"], f"wrong actions: {actions}")
    c.expect(not c.seen("n. web monitor finds-nothing"), "a monitor ran during the migration")
    c.wait("n1 web monitor done", "web is not monitored on n1")
