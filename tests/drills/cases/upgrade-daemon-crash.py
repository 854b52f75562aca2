"""A cluster with a released node waits for a crashed daemon only if all nodes can (NODE-53).

Situation: n1 runs the released daemon, and the others the new one. The daemon of n3 is killed. The cluster would wait
for it for ten minutes, if all nodes could.
Right result: with version 0.1.0, n3 is fenced at once, and its service starts elsewhere. With a later release, the
daemon of n3 returns and its service goes on. So does that of n1, which crashes next and returns as the new daemon.
"""

NOT_UNDER_PACEMAKER = "it is about two versions of pengined"
RELEASED = True
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive web ocf:drill:Trace op monitor interval=10s
location web-home web 100: n3
primitive mail ocf:drill:Trace op monitor interval=10s
location mail-home mail 100: n1
property daemon-restart-timeout=10min
"""


def steps(c):
    c.boot(*c.nodes)
    c.start_daemon("n2", "n3")
    c.wait_online("n2", "n3")
    c.start_daemon("n1", released=True)
    c.wait_online(*c.nodes)
    c.wait_running("web", "n3")
    c.wait_running("mail", "n1")
    c.settle()
    c.mark()
    if c.released_version() == "0.1.0":
        c.may_fence("n3")
        c.signal("n3", "KILL")
        c.wait("n[12] web start done", "web does not start elsewhere")
        return

    for node, service in (("n3", "web"), ("n1", "mail")):
        c.forbid("n. (web|mail) (start|stop) begins", "the crash of a daemon disturbs a service")
        c.signal(node, "KILL")
        c.watch(2)
        c.start_daemon(node)
        # Since version 0.1.3, a new daemon continues the monitors of the last one.
        step = "probe" if c.released_version() in ("0.1.1", "0.1.2") else "monitor"
        c.wait(f"{node} {service} {step} done", f"the new daemon of {node} does not look for {service}")
        c.wait_online(*c.nodes)
        c.settle()
        c.mark()
