"""A node does not leave while the stop of its service has failed.

Situation: fencing is off. n2 is told to leave, and the stop of web fails there. Later somebody repairs web.
Right result: the daemon of n2 stays, and web starts nowhere else. After a cleanup n2 stops web and leaves.
Rules: NODE-10 (a node stays while a stop has failed), NODE-12 (the request to leave lasts),
NODE-9 (the daemon ends only when its services are stopped).
"""

NODES = 2
CONFIG = """
node 1: n1
node 2: n2
primitive web ocf:drill:Trace op monitor interval=5s
location web-home web 100: n2
property stonith-enabled=false
"""


def steps(c):
    c.start(web="n2")
    c.make_fail("n2", "web", "stop")
    c.signal("n2", "TERM")
    c.wait("n2 web stop fails", "n2 does not try to stop web")
    c.expect(not c.happens("n2 daemon ends .*", within=10), "the daemon of n2 ends, and leaves web active")
    c.make_work("n2", "web", "stop")
    if c.under_pacemaker:  # after the cleanup it lets n2 go without a new stop, so somebody must stop web by hand
        c.crash("n2", "web")
    c.run("n1", "crm_resource --cleanup --resource web --node n2")
    c.wait_ended("n2")
    if c.under_pacemaker:  # it starts web only at its next decision
        c.run("n1", "attrd_updater --name reason-to-decide --update 1")
    c.wait_running("web", "n1")
