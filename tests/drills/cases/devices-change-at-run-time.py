"""Fencing uses the devices as they are now, from templates and in groups.

Situation: level 1 has a device in a group that gets disabled, level 2 a device from a template that fails, and level
3 one that is added at run time. Then a stop fails on n2.
Right result: the disabled device is not called, the other two are in order, and then the service starts elsewhere.
"""

CONFIG = """
node 1: n1 utilization cpu=4
node 2: n2 utilization cpu=4
node 3: n3 utilization cpu=4
rsc_template kind stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive first @kind params label=first
primitive helper ocf:drill:Trace op monitor interval=3s
group pair helper first
primitive second @kind params label=second pcmk_reboot_retries=1
primitive web ocf:drill:Trace op monitor interval=3s utilization cpu=1
primitive other ocf:drill:Trace op monitor interval=3s utilization cpu=1
location web-home web 100: n2
location other-home other 100: n2
fencing_topology n2: first second
property placement-strategy=balanced
op_defaults timeout=300s
"""


def steps(c):
    c.start(web="n2", other="n2")
    c.set_device("second", "fails")
    c.run("n1", "crm_resource --resource pair --meta --set-parameter target-role --parameter-value Stopped")
    label = '<nvpair id="third-label" name="label" value="third"/>'
    pair = f'<instance_attributes id="third-params">{label}</instance_attributes>'
    device = f'<primitive id="third" template="kind">{pair}</primitive>'
    c.run("n1", f"cibadmin --create --scope resources --xml-text '{device}'")
    level = '<fencing-level id="last" target="n2" index="3" devices="third"/>'
    c.run("n1", f"cibadmin --create --scope fencing-topology --xml-text '{level}'")
    c.settle()
    c.may_fence("n2")
    c.make_fail("n2", "web", "stop")
    c.crash("n2", "web")
    c.wait("n[13] web start done", "web is not recovered", within=90)
    c.wait("n[13] other start done", "other is not recovered")
    calls = c.seen(r"n. fence (?P<part>\S+) reboot n2 begins")
    c.expect(list(dict.fromkeys(calls)) == ["second", "third"], f"wrong calls: {calls}")
