"""A fence device that unfences gets new parameters together with new digests, as from pcs stonith update-scsi-devices.

Situation: the device runs on the node of web.
Right result: no node is unfenced again, and web is not restarted.
Rules: STON-46.
"""

NOT_UNDER_PACEMAKER = "it changes only the digest that pengined needs"
NODES = 2
CONFIG = """
node 1: n1
node 2: n2
primitive power stonith:fence_drill params pcmk_host_list="n1 n2" cuts=storage disks=one meta provides=unfencing
primitive web ocf:drill:Trace op monitor interval=5s
location web-home web 100: n2
location power-home power 100: n2
"""
UPDATE = r"""
digest() { crm_resource --digests --resource power --node n2 "$@" | sed -n '1s/ .*//p'; }
cibadmin --query >/tmp/old.xml
sed "s/$(digest)/$(digest disks=two)/g; s/value=\"one\"/value=\"two\"/" /tmp/old.xml >/tmp/new.xml
crm_diff --no-version --original /tmp/old.xml --new /tmp/new.xml | cibadmin --patch --xml-pipe
"""


def steps(c):
    c.start(web="n2")
    c.settle()
    c.mark()
    c.forbid("n. (fence power on n.|web stop) begins", "the change disturbs a node")
    c.run("n1", UPDATE)
    c.settle()
    c.expect("two" in c.run("n1", "crm_resource --resource power --get-parameter disks"), "the device is unchanged")
