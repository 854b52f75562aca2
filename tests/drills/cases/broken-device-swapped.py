"""A broken fence device can be swapped for a new one in one change, while a node waits to be fenced.

Situation: n2 runs web and the resource of the fence device, and loses power. The device fails each time.
Somebody replaces it by a device with another name, in one change.
Right result: the change is made, the new device fences n2, and web starts elsewhere.
"""

SECONDS = 100
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive old stonith:fence_drill params pcmk_host_list="n1 n2 n3" label=old
primitive web ocf:drill:Trace op monitor interval=5s
location all-home /old|web/ 100: n2
"""
SWAP = r"""cibadmin --query --scope resources | sed -e 's/"old/"new/g' >/tmp/resources.xml &&
timeout 100 cibadmin --replace --scope resources --xml-file /tmp/resources.xml"""


def steps(c):
    c.start(web="n2")
    c.may_fence("n2")
    c.set_device("old", "fails")
    c.power_off("n2")
    c.wait("n. fence old reboot n2 fails", "nobody tries to fence n2")
    status, output = c.attempt("n1", SWAP)
    c.expect(status == 0, f"the change ends with status {status}: {output}")
    c.wait("n[13] web start done", "web does not start elsewhere", within=90)
    c.expect(c.seen("n. fence new reboot n2 done"), "the new device has not fenced n2")
