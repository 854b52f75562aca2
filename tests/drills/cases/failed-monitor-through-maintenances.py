"""A monitor that keeps failing pauses in each maintenance, and returns at its interval after each.

Situation: the failures of web's monitor are ignored. First web is in maintenance, and the daemon of the coordinator
crashes meanwhile. Then web's node is in maintenance. Pacemaker gets no crash.
Right result: no monitor during a maintenance, one every two seconds after it, and no restart of web.
Pacemaker need not start the failed monitor again.
Rules: EXEC-4.
"""

CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive web ocf:drill:Trace op monitor interval=2s on-fail=ignore
location web-home web 100: n2
"""


def count_monitors(c, seconds):
    c.mark()
    c.watch(seconds)
    return len(c.seen("n2 web monitor begins"))


def steps(c):
    c.start(web="n2")
    c.make_fail("n2", "web", "monitor")
    c.wait("n2 web monitor fails", "the monitor doesn't fail", within=10)
    of_web = "crm_resource --resource web --meta --set-parameter maintenance --parameter-value"
    of_node = "crm_attribute --node n2 --name maintenance --update"
    for switch in (of_web, of_node):
        c.watch(1)
        c.run("n1", f"{switch} true")
        c.watch(2)
        if switch == of_web and not c.under_pacemaker:
            c.crash_daemon(c.coordinator_first()[0])
        c.expect(count_monitors(c, 5) == 0, "the monitor runs during maintenance")
        c.run("n1", f"{switch} false")
        count = count_monitors(c, 8)
        c.expect(count in range(0 if c.under_pacemaker else 2, 7), f"the monitor runs {count} times in 8 seconds")
        c.expect(not c.seen("n. web (stop|start) begins"), "an ignored failure restarts web")
