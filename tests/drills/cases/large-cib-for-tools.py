"""Pacemaker's cibadmin reads a CIB that is large even when compressed.

Situation: the configuration gets 450 kB that can't be compressed.
Right result: with PCMK_ipc_buffer, the first query succeeds.
Rules: IPC-7.
"""

import base64
import random

NODES = 2
NOT_UNDER_PACEMAKER = "its daemons would need the variable, too"
NEEDS = ["/usr/sbin/cibadmin"]
CONFIG = """
node 1: n1
node 2: n2
primitive power stonith:fence_drill params pcmk_host_list="n1 n2"
"""


def steps(c):
    c.start()
    noise = [base64.b32encode(random.Random(seed).randbytes(45_000)).decode() for seed in range(10)]
    pairs = "".join(f'<nvpair id="key{at}" name="key{at}" value="{value}"/>' for at, value in enumerate(noise))
    c.write("keys.xml", f'<cluster_property_set id="keys">{pairs}</cluster_property_set>')
    c.run("n1", "cibadmin --create --scope crm_config --xml-file /srv/keys.xml")
    c.run("n1", "PCMK_ipc_buffer=2000000 /usr/sbin/cibadmin --query --timeout 10 >/srv/answer")
    c.expect(all(value in c.read("answer") for value in noise), "the answer is incomplete")
