"""A cleanup forgets only failures, and a refresh spares a lost node.

Situation: a program reports web as failed on n2. Somebody cleans it up, and then refreshes it.
Then n2 is lost, fencing hangs, and somebody refreshes web again.
Right result: web is restarted and counted. The cleanup probes only n2, and the refresh all nodes.
The history of the lost node stays.
Rules: EXEC-13 (crm_resource --fail records a failure), EXEC-12 (what a cleanup and a refresh drop).
"""

SECONDS = 55
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive web ocf:drill:Trace op monitor interval=5s
location web-home web 100: n2
property no-quorum-policy=freeze
"""


def steps(c):
    def probed_after(option):
        c.mark()
        c.run("n1", f"crm_resource {option} --resource web")
        c.wait("n2 web probe done", f"web is not probed after {option}")
        c.settle()
        return set(c.seen("(?P<part>n.) web probe begins"))

    def fail_counts():
        return [pair for pair in c.cib("n1").iter("nvpair") if pair.get("name").startswith("fail-count-web")]

    c.start(web="n2")
    c.run("n2", "crm_resource --fail --resource web --node n2")
    c.wait("n2 web start done", "web is not restarted")
    c.settle()
    c.expect(fail_counts(), "the reported failure is not counted")
    c.expect(probed_after("--cleanup") == {"n2"}, "the cleanup drops the history of healthy nodes")
    c.expect(not fail_counts(), "the cleanup leaves a fail count")
    c.expect(probed_after("--refresh") == set(c.nodes), "the refresh does not probe all nodes")
    c.mark()
    c.wait("n2 web monitor done", "web is no longer monitored")

    c.may_fence("n2")
    c.set_device("power", "hangs")
    c.cut_link("n2")
    c.wait("n[13] fence power reboot n2 begins", "n2 is not fenced")
    c.run("n1", "crm_resource --refresh --resource web")
    c.watch(3)
    history = c.cib("n1").find("status/node_state[@uname='n2']//lrm_resource[@id='web']")
    c.expect(history is not None, "the refresh drops the history of the lost node")
    c.set_device("power", "works")
    c.wait("n[13] web start done", "web does not start elsewhere")
