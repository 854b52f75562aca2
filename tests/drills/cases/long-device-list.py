"""A fence device that knows many machines can fence ours.

Situation: the device has no pcmk_host_list. Its `list` names our nodes among 800 other guests. n2 loses power.
Right result: n2 is fenced, and web starts elsewhere.
Rules: STON-18 (a dynamic list counts, however long it is).
"""

CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill
primitive web ocf:drill:Trace op monitor interval=5s
location web-home web 100: n2
"""


def steps(c):
    guests = [f"guest-{number:04},00000000-aaaa-bbbb-cccc-{number:012}\n" for number in range(800)]
    c.write("devices/power.list", "".join([*guests[:400], "n1,\n", "n2,\n", "n3,\n", *guests[400:]]))
    c.start(web="n2")
    c.may_fence("n2")
    c.power_off("n2")
    c.wait("n. fence power reboot n2 done", "n2 is not fenced")
    c.wait("n[13] web start done", "web does not start elsewhere")
