"""The attribute lacks-sbd outlasts a crash and a refresh.

Situation: fence_sbd is configured, but no sbd runs. The daemon of the coordinator crashes, and all resources are
refreshed.
Right result: all nodes keep the attribute.
Rules: STON-52.
"""

NOT_UNDER_PACEMAKER = "Pacemaker believes the agent"
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive disks stonith:fence_sbd params label=disks pcmk_host_list="n1 n2 n3"
primitive web ocf:drill:Trace op monitor interval=5s
"""
AGENTS = {"fence_sbd": '#!/bin/sh\n[ "$1" != -o ] || exec fence_drill "$@"\n'}


def marked(c):
    return [node for node in c.nodes if c.visible(node, "lacks-sbd", asked_on="n2")]


def steps(c):
    c.start()
    c.expect(marked(c) == c.nodes, "not all nodes have the attribute")
    c.crash_daemon(c.coordinator_first()[0])
    c.wait(lambda: marked(c) == c.nodes, "the attribute is lost in a crash", within=10)
    c.run("n2", "crm_resource --refresh")
    c.watch(3)
    c.expect(marked(c) == c.nodes, "the attribute is lost in a refresh")
