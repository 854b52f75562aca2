"""A failed monitor follows its configuration to another interval and back, and can be disabled and enabled.

Situation: web's monitor fails from its first run on, and that is ignored. The administrator makes its interval long,
then short again, disables it, and enables it.
Right result: the monitor runs exactly while it is enabled and has the short interval. Pacemaker need not start the
failed monitor again.
Rules: EXEC-4.
"""

CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive web ocf:drill:Trace op monitor interval=2s on-fail=ignore meta target-role=Stopped
location web-home web 100: n2
"""


def count_monitors(c, seconds):
    c.mark()
    c.watch(seconds)
    return len(c.seen("n2 web monitor begins"))


def change_monitor(c, setting):
    name = c.cib("n1").find(".//primitive[@id='web']/operations/op").get("id")
    c.run("n1", f"""cibadmin --modify --xml-text '<op id="{name}" {setting}/>'""")
    c.watch(3)


def steps(c):
    c.start()
    c.make_fail("n2", "web", "monitor")
    c.run("n1", "crm_resource --resource web --meta --set-parameter target-role --parameter-value Started")
    c.wait("n2 web monitor fails", "the monitor doesn't fail", within=15)
    for pause, resume in (('interval="1h"', 'interval="2s"'), ('enabled="false"', 'enabled="true"')):
        change_monitor(c, pause)
        c.expect(count_monitors(c, 5) == 0, f"the monitor goes on with {pause}")
        change_monitor(c, resume)
        count = count_monitors(c, 6)
        c.expect(count in range(0 if c.under_pacemaker else 2, 5), f"with {resume}, {count} monitors run in 6 seconds")
