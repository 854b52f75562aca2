"""No resource gets an address that corosync uses, and no other change is refused for that.

Situation: the address of a node is given to a new resource, to a running one, and through a template. Then it is
forced on an unmanaged resource, and other things are changed.
Right result: the first three changes are refused with the name of the node. All later ones are made, and each node
keeps its address.
"""

NOT_UNDER_PACEMAKER = "it accepts any address"
NODES = 2
CONFIG = """
node 1: n1
node 2: n2
primitive power stonith:fence_drill params pcmk_host_list="n1 n2"
primitive address ocf:heartbeat:IPaddr2 params ip=192.0.2.8 cidr_netmask=24 op monitor interval=10s
location home address 100: n1
"""
AGENT = "ocf:heartbeat:IPaddr2"


def has(c, node, address):
    return f"{address}/" in c.ask(node, "ip -brief -4 address").output


def expect_refusal(c, command):
    status, output = c.attempt("n1", command)
    c.expect(status and "corosync uses for n2" in " ".join(output.split()), f"'{command}' answers: {output}")


def steps(c):
    c.start()
    for link in c.dress.addresses(2):
        expect_refusal(c, f"pengine configure primitive second {AGENT} params ip={link}")
    expect_refusal(c, "crm_resource --resource address --set-parameter ip --parameter-value 192.0.2.2")
    c.admin("n1", f"configure rsc_template pattern {AGENT} params ip=192.0.2.2")
    expect_refusal(c, "pengine configure primitive second @pattern")

    c.admin("n1", "configure primitive second @pattern params ip=192.0.2.20 cidr_netmask=24")
    expect_refusal(c, "crm_resource --resource second --delete-parameter ip")
    c.admin("n1", "configure primitive other ocf:drill:Trace params ip=192.0.2.2 --force")
    c.admin("n1", f"configure primitive forced {AGENT} params ip=192.0.2.2 meta is-managed=false --force")
    c.run("n2", "crm_resource --resource address --set-parameter ip --parameter-value 192.0.2.9")
    c.wait(lambda: has(c, "n1", "192.0.2.9"), "the free address is not taken")
    c.run("n2", "pengine node standby n1")
    c.wait(lambda: has(c, "n2", "192.0.2.9"), "the address does not move")
    c.expect(has(c, "n1", "192.0.2.1") and has(c, "n2", "192.0.2.2"), "a node has lost its address")
