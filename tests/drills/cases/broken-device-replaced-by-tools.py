"""Pacemaker's tools can replace a broken fence device together with its constraint while a fencing fails.

Situation: n1 loses power, and its fence device fails. On n2 an administrator adds another device with the usual ban
from its own target, in one change, as crm and pcs send it.
Right result: the change is accepted, n1 is fenced, and web starts on n2.
Rules: NODE-20 (what tools may change before the lost nodes are fenced).
"""

NODES = 2
SECONDS = 70
CONFIG = """
node 1: n1
node 2: n2
primitive power-n1 stonith:fence_drill params pcmk_host_list=n1 label=old
primitive power-n2 stonith:fence_drill params pcmk_host_list=n2 pcmk_delay_base=1
location power-n1-away power-n1 -inf: n1
primitive web ocf:drill:Trace op monitor interval=5s
location home web 100: n1
"""
CHANGE = """<configuration><resources><primitive id="spare" class="stonith" type="fence_drill">
<instance_attributes id="spare-params"><nvpair id="spare-hosts" name="pcmk_host_list" value="n1"/></instance_attributes>
</primitive></resources>
<constraints><rsc_location id="spare-away" rsc="spare" node="n1" score="-INFINITY"/></constraints></configuration>"""


def steps(c):
    c.start(web="n1")
    c.set_device("old", "fails")
    c.may_fence("n1")
    c.power_off("n1")
    c.wait("n2 fence old reboot n1 fails", "n2 does not try to fence n1")
    c.write("change.xml", CHANGE)
    c.run("n2", "cibadmin --modify --allow-create --scope configuration --xml-file /srv/change.xml")
    c.wait_running("web", "n2")
