"""The attribute lacks-sbd comes and goes with the device.

Situation: no sbd runs. fence_sbd is added to a running cluster, and the coordinator's daemon crashes. The device is
deleted, and added again.
Right result: all nodes have the attribute exactly while the device is configured.
Rules: STON-52.
"""

NOT_UNDER_PACEMAKER = "Pacemaker believes the agent"
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
"""
AGENTS = {"fence_sbd": '#!/bin/sh\n[ "$1" != -o ] || exec fence_drill "$@"\n'}
ADD = "--force configure primitive disks stonith:fence_sbd params label=disks pcmk_host_list=n1,n2,n3"


def marked(c):
    return [node for node in c.nodes if c.visible(node, "lacks-sbd", asked_on="n2")]


def steps(c):
    c.start()
    c.admin("n1", ADD)
    c.wait(lambda: marked(c) == c.nodes, "not all nodes get the attribute", within=20)
    c.crash_daemon(c.coordinator_first()[0])
    c.admin("n1", "resource stop disks")
    c.settle()
    c.admin("n1", "configure delete disks")
    c.wait(lambda: not marked(c), "the attribute outlasts the device", within=20)
    c.admin("n1", ADD)
    c.wait(lambda: marked(c) == c.nodes, "the attribute does not return", within=20)
