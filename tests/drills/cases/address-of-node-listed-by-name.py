"""The address of a node is also refused if corosync's list has a host name for it.

Situation: ring0_addr is the name of each node. A new resource gets the address of n2.
Right result: the change is refused.
"""

NOT_UNDER_PACEMAKER = "it accepts any address"
DRESS = "plain"
NODES = 2
CONFIG = """
node 1: n1
node 2: n2
primitive power stonith:fence_drill params pcmk_host_list="n1 n2"
"""


def steps(c):
    c.edit_corosync_conf(r"ring0_addr: 192\.0\.2\.(\d)", r"ring0_addr: n\1")
    c.start()
    c.expect("192.0.2.2" in c.run("n1", "corosync-cmapctl runtime.members"), "corosync uses another address for n2")
    status, output = c.attempt("n1", "pengine configure primitive address ocf:heartbeat:IPaddr2 params ip=192.0.2.2")
    c.expect(status and "corosync uses" in output, f"the address of n2 is not refused: {output}")
