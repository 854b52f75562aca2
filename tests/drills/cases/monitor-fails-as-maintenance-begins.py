"""A monitor that fails while it is being cancelled returns after the maintenance, and its next failure counts.

Situation: the monitors of web and mail hang when the maintenance begins, and then fail. The failures of web are
ignored, and mail is restarted after one. Both recover during the maintenance. After its end, mail crashes.
Right result: no monitor runs during the maintenance, both run after it, and mail is restarted after its crash.
Rules: EXEC-4.
"""

CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive web ocf:drill:Trace op monitor interval=2s on-fail=ignore
location web-home web 100: n2
primitive mail ocf:drill:Trace op monitor interval=2s
location mail-home mail 100: n2
"""


def steps(c):
    c.start(web="n2", mail="n2")
    services = ("web", "mail")
    for service in services:
        c.hold("n2", service, "monitor")
    c.watch(3)
    c.run("n1", "crm_attribute --name maintenance-mode --update true")
    c.watch(2)
    for service in services:
        c.make_fail("n2", service, "monitor")
        c.release("n2", service, "monitor")
    c.watch(3)
    c.mark()
    c.forbid("n. (web|mail) .* begins", "an agent is called during maintenance")
    c.watch(5)
    c.mark()
    for service in services:
        c.make_work("n2", service, "monitor")
    c.run("n1", "crm_attribute --name maintenance-mode --update false")
    for service in services:
        c.wait(f"n2 {service} monitor done", f"the monitor of {service} doesn't return", within=15)
    c.mark()
    c.crash("n2", "mail")
    c.wait("n2 mail start done", "mail is not restarted", within=15)
