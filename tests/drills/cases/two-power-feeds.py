"""A reboot through two power feeds switches both off, and then both on.

Situation: n2 has power while one of its two feeds is on. Both devices are in one level. Somebody asks for a reboot.
Right result: off a, off b, and then on for both.
Rules: STON-24 (off on all devices, and then on), STON-2 (fencing goes on when the target vanishes).
"""

CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive feed-a stonith:fence_drill params pcmk_host_list="n1 n2 n3" label=a cuts=a after=4
primitive feed-b stonith:fence_drill params pcmk_host_list="n1 n2 n3" label=b cuts=b after=4
fencing_topology n2: feed-a,feed-b
primitive web ocf:drill:Trace op monitor interval=5s
location web-home web 100: n2
"""


def steps(c):
    def switched():
        return c.seen("n. fence (?P<part>.*) n2 done")

    c.start(web="n2")
    c.may_fence("n2")
    c.run("n1", "stonith_admin --reboot n2")
    c.wait("n[13] web start done", "web does not start elsewhere")
    c.happens(lambda: len(switched()) >= 4, within=30)
    c.settle()
    c.expect(
        switched()[:2] + sorted(switched()[2:]) == ["a off", "b off", "a on", "b on"],
        f"the feeds are not switched off and on again: {switched()}",
    )
