"""Levels are tried in order, each with the right devices, tries and parameters.

Situation: n2 loses power. The list of the device of level 1 lacks n2. The device of level 2 fails, and has three tries.
That of level 3 has other parameters on n1 than elsewhere. One more device is in no level.
Right result: three calls of the second device, and one of the third with the parameters of n1.
Rules: STON-22 (levels in order, and no device outside them), STON-23 (a level fails if its device lacks the target),
STON-29 (retries counts all tries), STON-17 (rules in parameters are evaluated for the caller).
"""

NODES = 2
CONFIG = """
node 1: n1
node 2: n2
primitive power stonith:fence_drill params pcmk_host_list="n1 n2"
primitive stranger stonith:fence_drill params label=stranger
primitive broken stonith:fence_drill params pcmk_host_list="n1 n2" label=broken pcmk_reboot_retries=3
primitive sited stonith:fence_drill params 2: rule #uname eq n1 label=near params 1: label=far pcmk_host_list="n1 n2"
fencing_topology n2: stranger broken sited
primitive web ocf:drill:Trace op monitor interval=5s
location web-home web 100: n2
"""


def steps(c):
    c.write("devices/stranger.list", "guest-1,\nguest-2,\n")
    c.set_device("broken", "fails")
    c.start(web="n2")
    c.may_fence("n2")
    c.power_off("n2")
    c.wait_running("web", "n1")
    calls = c.seen(r"n1 fence (?P<part>\S+) reboot n2 begins")
    c.expect(calls == ["broken", "broken", "broken", "near"], f"wrong calls: {calls}")
