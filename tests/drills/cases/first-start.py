"""A node that boots a little later is not fenced, and can join in standby.

Situation: n3, the home of web, boots 5 s after the others. It is set to join in standby.
web may only run in a cluster that has the name from corosync's configuration.
Right result: nobody is fenced. web runs, but on n3 only when its standby is ended. The cluster's options name it.
Rules: NODE-7 (new daemons wait for further nodes), NODE-38 (a node can join in standby),
NODE-39 (the coordinator sets dc-version, cluster-infrastructure and cluster-name).
"""

CLUSTER_NAME = "Production-Cluster-East"
CONFIG = f"""
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive web ocf:drill:Trace op monitor interval=5s
location web-home web 100: n3
location web-site web rule -inf: #cluster-name ne {CLUSTER_NAME}
"""


def steps(c):
    c.forbid("n3 web start begins", "n3 gets a service although it joins in standby")
    c.boot("n1", "n2")
    c.start_daemon("n1", "n2")
    c.watch(5)
    c.boot("n3")
    c.start_daemon("n3", variables="PCMK_node_start_state=standby")
    c.wait_online(*c.nodes)
    c.wait("n[12] web start done", "web does not start")
    c.settle()
    options = {pair.get("name"): pair.get("value") for pair in c.cib("n1").findall("configuration/crm_config//nvpair")}
    c.expect(options.get("dc-version"), "dc-version is not set")
    for name, value in (("cluster-infrastructure", "corosync"), ("cluster-name", CLUSTER_NAME)):
        c.expect(options.get(name) == value, f"{name} is {options.get(name)} instead of {value}")

    c.mark()
    c.run("n1", "crm_attribute --node n3 --name standby --update off")
    c.wait_running("web", "n3")
