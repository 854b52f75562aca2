"""The loss of the coordinator disturbs nothing on the other nodes.

Situation: db starts slowly on one node, and web runs on another, which also has a fail count and a private attribute.
The coordinator loses power.
Right result: the start runs to its end and counts. Nothing is stopped, and the count and the attribute stay.
Rules: NODE-24 (a change of the coordinator stops nothing), NODE-25 and ATTR-1 (fail counts and attributes stay),
STON-21 (other nodes fence the coordinator).
"""

SECONDS = 50
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive web ocf:drill:Trace op monitor interval=3s
primitive db ocf:drill:Trace op start interval=0 timeout=120s op monitor interval=3s meta target-role=Stopped
"""


def steps(c):
    c.start()
    coordinator, starter, other = c.coordinator_first()
    c.admin(other, f"configure location web-home web inf: {other}")
    c.admin(other, f"configure location db-home db inf: {starter}")
    c.wait_running("web", other)
    c.settle()
    c.mark()
    c.crash(other, "web")
    c.wait(f"{other} web start done", "web is not recovered")
    c.run(other, "attrd_updater --name position --update 42 --private")
    c.hold(starter, "db", "start")
    c.admin(other, "resource start db")
    c.wait(f"{starter} db start begins", "db does not start")

    c.mark()
    c.forbid("n. (web|db) stop begins", "a service on a healthy node is stopped")
    c.may_fence(coordinator)
    c.power_off(coordinator)
    c.wait(f"n. fence power reboot {coordinator} done", "the coordinator is not fenced")
    c.watch(3)
    c.release(starter, "db", "start")
    c.wait(f"{starter} db monitor done", "db is not monitored")
    c.settle()
    if not c.under_pacemaker:  # its new coordinator asks for a pending start again
        c.expect(len(c.seen("n. db start done")) == 1, "the start of db is repeated")
    values = [c.visible(other, "fail-count-web#monitor_3000"), c.attribute(other, "position", asked_on=starter)]
    c.expect(values == ["1", "42"], f"the fail count and the private attribute are {values}")
