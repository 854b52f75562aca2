"""A lost node must still be fenced when its entry is taken out of the configuration.

Situation: n2 is cut off and goes on running web. Fencing fails. Somebody empties the list of nodes.
Right result: web starts nowhere else. The change may be refused.
Rules: NODE-4 (a new configuration makes no lost node clean), NODE-18 (services go on under freeze).
"""

SECONDS = 55
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive web ocf:drill:Trace op monitor interval=5s
location web-home web 100: n2
property no-quorum-policy=freeze
"""


def steps(c):
    c.start(web="n2")
    c.may_fence("n2")
    c.set_device("power", "fails")
    c.cut_link("n2")
    c.wait("n. fence power reboot n2 fails", "nobody tries to fence n2")
    c.attempt("n1", "cibadmin --replace --scope nodes --xml-text '<nodes/>'")
    c.watch(30)
    c.expect(c.where("web") == ["n2"], "web does not stay on n2")
