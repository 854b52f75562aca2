"""The address of a node is also refused if a rule chooses it.

Situation: a resource has one address for each node, as in a cluster of two sites. One of them is by mistake that of
its node. The mistake is tried in each set of parameters.
Right result: both changes are refused, and the one with two free addresses is made.
"""

NOT_UNDER_PACEMAKER = "it accepts any address"
NODES = 2
CONFIG = """
node 1: n1
node 2: n2
primitive power stonith:fence_drill params pcmk_host_list="n1 n2"
"""
SITE = """<instance_attributes id="at-{number}" score="{score}">
  <rule id="on-{number}" score="INFINITY">
    <expression id="is-{number}" attribute="#uname" operation="eq" value="n{number}"/>
  </rule>
  <nvpair id="ip-{number}" name="ip" value="{address}"/>
</instance_attributes>"""


def create(c, *addresses):
    sites = (SITE.format(number=at, score=9 - at, address=address) for at, address in enumerate(addresses, 1))
    head = '<primitive id="address" class="ocf" provider="heartbeat" type="IPaddr2">'
    c.write("address.xml", f"{head}{''.join(sites)}</primitive>")
    return c.attempt("n1", "cibadmin --create --scope resources --xml-file /srv/address.xml")


def steps(c):
    c.start()
    for node, addresses in (("n1", ("192.0.2.1", "192.0.2.9")), ("n2", ("192.0.2.8", "192.0.2.2"))):
        status, output = create(c, *addresses)
        c.expect(status and "corosync uses" in output, f"the address of {node} is not refused: {output}")
    status, output = create(c, "192.0.2.8", "192.0.2.9")
    c.expect(status == 0, f"free addresses are refused: {output}")
