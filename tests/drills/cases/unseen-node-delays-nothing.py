"""A node that never came does not delay a running cluster.

Situation: n3 stays off, and startup-fencing is false. When web runs, dc-deadtime is raised to an hour.
Then the node that is not the coordinator leaves, and comes back.
Right result: web follows at once each time, and nobody is fenced.
Rules: NODE-7 (a running cluster does not wait for unseen nodes again).
"""

SECONDS = 50
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive web ocf:drill:Trace op monitor interval=5s
property startup-fencing=false
"""


def steps(c):
    c.boot("n1", "n2")
    c.start_daemon("n1", "n2")
    c.wait_online("n1", "n2")
    coordinator, other = (node for node in c.coordinator_first() if node != "n3")
    c.admin("n1", f"configure location web-home web 100: {other}")
    c.wait_running("web", other)
    c.run("n1", "crm_attribute --name dc-deadtime --update 3600s")
    c.settle()
    c.stop_daemon(other)
    c.wait_running("web", coordinator)
    c.start_daemon(other)
    c.wait_running("web", other)
