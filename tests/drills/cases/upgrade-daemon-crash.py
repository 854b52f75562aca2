"""A crash of a daemon is a pause, whichever version crashes, and whichever coordinates.

Situation: n1 and n2 run the released daemon, and n3 the new one. The daemon of n3 is killed, and returns. Then those
of the other two are killed in turn, the coordinator among them, and return as new daemons.
Right result: no service is started or stopped, and each new daemon continues the monitors of the last one.
Rules: NODE-51.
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
primitive dns ocf:drill:Trace op monitor interval=10s
location dns-home dns 100: n2
property daemon-restart-timeout=10min
"""


def steps(c):
    c.boot(*c.nodes)
    c.start_daemon("n1", "n2", released=True)
    c.wait_online("n1", "n2")
    c.start_daemon("n3")
    c.wait_online(*c.nodes)
    c.wait_running("web", "n3")
    c.wait_running("mail", "n1")
    c.wait_running("dns", "n2")
    c.settle()
    c.mark()
    for node, service in (("n3", "web"), ("n1", "mail"), ("n3", "web"), ("n2", "dns")):
        c.forbid("n. (web|mail|dns) (start|stop|probe) begins", "the crash of a daemon disturbs a service")
        c.signal(node, "KILL")
        c.watch(2)
        c.start_daemon(node)
        c.wait(f"{node} {service} monitor done", f"the new daemon of {node} does not look for {service}")
        c.wait_online(*c.nodes)
        c.settle()
        c.mark()
