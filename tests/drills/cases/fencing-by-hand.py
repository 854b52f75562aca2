"""stonith_admin does what it is asked, at once.

Situation: the cluster is in maintenance. Somebody switches n3 off twice, the second time with a tolerance, and then on.
Then n2 is rebooted, so that n1 has no quorum, and then n3.
Right result: the device is called once for each request, with its action, except for the one with the tolerance.
Rules: STON-37 (a request works in maintenance, without quorum, and for a node that is down),
STON-38 (--fence means off, --unfence means on, and --tolerance accepts a recent success).
"""

SECONDS = 50
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive web ocf:drill:Trace op monitor interval=5s
location web-home web 100: n2
"""


def steps(c):
    def ask(words, *calls):
        c.mark()
        c.run("n1", f"stonith_admin {words}")
        seen = c.seen("n. fence power (?P<part>.*) done")
        c.expect(seen == list(calls), f"stonith_admin {words} leads to {seen}")

    c.start(web="n2")
    c.run("n1", "crm_attribute --name maintenance-mode --update true")
    c.settle()
    c.may_fence("n2", "n3")
    ask("--fence n3", "off n3")
    ask("--fence n3 --tolerance 600")
    ask("--unfence n3", "on n3")
    ask("--reboot n2", "reboot n2")
    c.wait(lambda: "WITHOUT quorum" in c.run("n1", "crm_mon -1"), "n1 keeps its quorum")
    ask("--reboot n3", "reboot n3")
