"""A node is called as in corosync's list, also if that name is long.

Situation: corosync's list has full names, such as n1.cluster.example.org. The host names differ.
The fence device is configured with the names of the list. The node with web loses its power.
Right result: the nodes have the names of the list. The lost node is fenced, and web moves.
"""

DOMAIN = ".cluster.example.org"
CONFIG = f"""
primitive power stonith:fence_drill params pcmk_host_map="n1{DOMAIN}:n1;n2{DOMAIN}:n2;n3{DOMAIN}:n3"
primitive web ocf:drill:Trace op monitor interval=5s
"""


def steps(c):
    c.edit_corosync_conf(r"name: (n\d)", rf"name: \1{DOMAIN}")
    c.boot(*c.nodes)
    c.start_daemon(*c.nodes)
    c.wait(lambda: c.where("web"), "web does not start", within=120)
    c.settle()
    names = c.run("n1", "crm_node --list")
    c.expect(all(node + DOMAIN in names for node in c.nodes), f"the nodes are called {names}")
    [lost] = c.where("web")
    c.may_fence(lost)
    c.power_off(lost)
    c.wait(lambda: c.where("web"), f"web stays down, because {lost} is not fenced")
