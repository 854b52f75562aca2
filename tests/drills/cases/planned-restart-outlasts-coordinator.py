"""A restart stays on its node although a fenced node leaves and the coordinator's daemon crashes.

Situation: only its stickiness keeps web on n2. It restarts because base fails, which gets n3 fenced. While web is
stopped, n3 leaves the membership, and the daemon of the coordinator crashes. Pacemaker gets no crash.
Right result: web starts on n2 again. Pacemaker may place it anew.
Rules: NODE-102.
"""

CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive base ocf:drill:Trace op monitor interval=2s on-fail=fence op start timeout=120s
location base-on-n3 base 100: n3
location base-on-n1 base 50: n1
primitive web ocf:drill:Trace op monitor interval=5s meta resource-stickiness=1000
location web-on-n2 web 10: n2
order web-after-base Mandatory: base web
"""
SECONDS = 50


def steps(c):
    c.start(base="n3", web="n2")
    preference = '<rsc_location id="web-on-n1" rsc="web" node="n1" score="100"/>'
    c.run("n1", f"cibadmin --create --scope constraints --xml-text '{preference}'")
    c.watch(3)
    c.hold("n1", "base", "start")
    c.may_fence("n3")
    c.crash("n3", "base")
    c.wait("n1 base start begins", "base is not recovered", within=90)
    c.wait_running("web")
    # The fenced node leaves the membership meanwhile.
    c.watch(14)
    if not c.under_pacemaker:
        c.forbid("n1 web start begins", "web loses its stickiness")
        coordinator = c.coordinator_first()[0]
        c.signal(coordinator, "KILL")
        c.wait_ended(coordinator)
        c.start_daemon(coordinator)
        c.wait_online("n1", "n2")
    c.release("n1", "base", "start")
    c.wait(lambda: c.where("web"), "web doesn't start again")
    c.watch(5)
