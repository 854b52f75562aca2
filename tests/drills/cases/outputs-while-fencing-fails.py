"""No output promises what waits for a fencing that fails.

Situation: n3 is lost with web on it, and its fence device fails. An administrator tries changes, and then confirms
that n3 is off. With no-quorum-policy=freeze, every start waits for the fencing.
Right result: each output names the fencing, and the history puts the recovery under the confirmation.
"""

NOT_UNDER_PACEMAKER = "it uses commands of pengine"
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive web ocf:drill:Trace op monitor interval=5s
primitive mail ocf:drill:Trace op monitor interval=5s
primitive batch ocf:drill:Trace meta target-role=Stopped
location web-home web 100: n3
location mail-home mail 100: n1
property no-quorum-policy=freeze
"""


def says(c, words, part, status=0):
    result = c.attempt("n1", f"pengine {words}")
    c.expect(result.status == status and part in result.output, f"'{words}' gives {result}")
    return result.output


def await_pause(c):
    """During an attempt to fence, the cluster can't foresee that a removal gets stuck, and finds out by trying."""
    failure = "n. fence power reboot n3 fails"
    # In each attempt, both nodes call the device twice.
    end = (len(c.seen(failure)) // 4 + 1) * 4
    c.wait(lambda: len(c.seen(failure)) >= end, "the fencing is not tried again")
    c.watch(0.5)


def steps(c):
    c.start(web="n3", mail="n1")
    c.may_fence("n3")
    c.set_device("power", "fails")
    c.power_off("n3")
    c.wait(lambda: "and the last" in c.attempt("n1", "pengine status").output, "no fencing fails")
    says(c, "resource move mail n2", "waits for the fencing of n3")
    says(c, "status", "mail should move away from n1")
    says(c, "explain web", "The fencing of n3 has failed so far")
    says(c, "explain batch", "assume that it succeeds")
    says(c, "resource cleanup web --wait", "may still run on n3", status=1)
    says(c, "explain n3", "has to be fenced")
    await_pause(c)
    says(c, "resource delete web", "web would not stop, because it waits for the fencing of n3", status=1)
    c.expect("target-role" not in c.run("n1", "pengine configure show web"), "a refused removal has left web stopped")

    c.mark()
    c.set_device("power", "hangs")
    c.wait("n. fence power reboot n3 begins", "the fencing is not tried again")
    c.expect("Start " not in says(c, "resource stop power --dry-run", "keeps failing"), "the dry run promises a start")
    c.set_device("power", "fails")
    says(c, "resource param power pcmk_reboot_retries 1", "If the fencing succeeds")

    c.run("n1", "pengine node confirm-off n3 --yes --wait")
    c.wait(lambda: c.where("web"), "web does not start")
    lines = c.run(c.coordinator_first()[0], "pengine history --transitions").splitlines()
    c.expect(any("confirm" in line and "web" in line for line in lines), f"the history is {lines}")
