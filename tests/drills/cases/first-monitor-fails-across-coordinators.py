"""A monitor whose first run has failed still guards its service after a pause and a change of the coordinator.

Situation: the monitor of web fails after each start, until the restarts pause. During a pause the coordinator leaves,
and web gets well. Later it crashes.
Right result: the monitor goes on, and the crash causes a restart.
Rules: EXEC-34, EXEC-4.
"""

SECONDS = 50
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive web ocf:drill:Trace op monitor interval=1s meta target-role=Stopped
"""


def steps(c):
    c.start()
    first, _, home = c.coordinator_first()
    c.admin(home, f"configure location home web inf: {home}")
    c.make_fail(home, "web", "monitor")
    c.admin(home, "resource start web")
    c.wait(lambda: len(c.seen(f"{home} web start done")) >= 6, "web is not restarted", within=25)
    c.mark()
    c.wait(f"{home} web monitor fails", "the monitor doesn't run", within=10)
    c.stop_daemon(first)
    c.make_work(home, "web", "monitor")
    c.mark()
    c.wait(lambda: len(c.seen(f"{home} web monitor done")) > 7, "the monitor doesn't go on", within=25)
    c.wait_running("web", home, within=5)
    c.mark()
    c.crash(home, "web")
    c.wait(f"{home} web start done", "the crash is not noticed", within=20)
