"""A cluster of released and new nodes keeps each change, whichever kind of node takes it or coordinates.

Situation: n1 runs the released daemon and n2 the new one. n3 runs each in turn. Daemons restart until n1 coordinates,
and later until n2 does. Each time, every node changes the configuration, and then the coordinator loses power.
Right result: each change takes effect, and all nodes have all changes, also after the coordinator has returned.
"""

NOT_UNDER_PACEMAKER = "it is about two versions of pengined"
RELEASED = True
SECONDS = 130
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
"""


def steps(c):
    services = []
    released = {"n1"}

    def start(*nodes):
        for node in nodes:
            c.start_daemon(node, released=node in released)
        c.wait_online(*c.nodes)

    def change(node):
        services.append(f"app{len(services)}")
        program = f"/srv/{'released' if node in released else 'bin'}/pengine"
        c.run(node, f"{program} configure primitive {services[-1]} ocf:drill:Trace op monitor interval=10s")
        c.wait(lambda: all(map(c.where, services)), f"not all services run after the change on {node}")

    c.boot(*c.nodes)
    start(*c.nodes)
    for coordinator in ("n1", "n2"):
        others = [node for node in c.nodes if node != coordinator]
        for node in others:
            c.stop_daemon(node)
        start(*others)
        c.expect(c.coordinator_first()[0] == coordinator, f"{coordinator} has run longest, but does not coordinate")
        for node in c.nodes:
            change(node)

        c.mark()
        c.may_fence(coordinator)
        c.power_off(coordinator)
        c.wait(f"n. fence power reboot {coordinator} done", f"{coordinator} is not fenced")
        c.settle()
        c.may_fence()
        change("n3")
        c.boot(coordinator)
        start(coordinator)
        c.settle()
        for node in c.nodes:
            found = [entry.get("id") for entry in c.cib(node).findall("configuration/resources/*[@type='Trace']")]
            c.expect(found == services, f"{node} has {found} instead of {services}")
        released.add("n3")
