"""A failed request for fencing is over, and two equal requests act once.

Situation: somebody asks for a reboot of n3 while the device fails. When it works again, two nodes ask at the same time.
Right result: the first request fails, and does not strike later. The other two succeed with one call of the device.
Rules: STON-37 (a failed request is over), STON-39 (equal requests share one action).
"""

SECONDS = 55
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive web ocf:drill:Trace op monitor interval=5s
location web-home web 100: n2
"""


def steps(c):
    c.start(web="n2")
    c.may_fence("n3")
    c.set_device("power", "fails")
    c.expect(c.attempt("n1", "stonith_admin --reboot n3 --timeout 20").status, "the request succeeds without a device")
    c.settle()
    c.may_fence()
    c.set_device("power", "works")
    c.run("n1", "crm_attribute --node n1 --name reason-to-decide --update 1")
    c.watch(12)

    c.mark()
    c.may_fence("n3")
    c.set_device("power", "hangs")
    c.launch("n1", "request", "stonith_admin --reboot n3")
    c.wait("n. fence power reboot n3 begins", "the device is not called")
    c.launch("n2", "request", "stonith_admin --reboot n3")
    c.watch(4)
    c.set_device("power", "works")
    c.wait(lambda: len(c.seen("n. request ends .*")) == 2, "not both requests get a result")
    c.expect(len(c.seen("n. request ends 0")) == 2, "not both requests succeed")
    c.settle()
    c.expect(len(c.seen("n. fence power reboot n3 begins")) == 1, "the device is called twice")
