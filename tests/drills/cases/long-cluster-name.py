"""The cluster has the name that corosync gives it, here one of 23 letters.

Situation: `cluster_name` is production-cluster-east. Then n2, which runs web, loses power and returns.
Right result: n2 is fenced once. web moves away, and comes back. The property `cluster-name` has that name.
"""

CLUSTER_NAME = "production-cluster-east"
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive web ocf:drill:Trace op monitor interval=5s
location web-home web 100: n2
"""


def steps(c):
    c.start(web="n2")

    c.may_fence("n2")
    c.power_off("n2")
    c.wait("n. web start done", "web does not start elsewhere")
    c.expect(len(c.seen("n. fence power reboot n2 done")) == 1, "n2 is not fenced once")

    c.may_fence()
    c.boot("n2")
    c.start_daemon("n2")
    c.wait_running("web", "n2")
    name = c.attempt("n1", "crm_attribute --query --quiet --name cluster-name").output
    c.expect(name == CLUSTER_NAME, f"cluster-name is: {name}")
