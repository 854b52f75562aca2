"""A web service survives a power loss of its node, and then one of the other node."""

from cases.guide import BOTH, PAGE, both_online, build_web_cluster, server


def steps(site):
    site.boot(*BOTH)
    build_web_cluster(site)
    lost = []
    for _ in BOTH:
        lost.append(server(site)[0])
        [survivor] = set(BOTH) - {lost[-1]}
        site.machines("kill", lost[-1])
        site.wait_for(survivor, PAGE)
        site.expect(site.fenced() == lost, f"{site.fenced()} were fenced instead of {lost}")
        before = server(site)
        site.machines("up", lost[-1])
        both_online(site)
        site.expect(server(site) == before, "the node that returns disturbs the service")
    site.run("alice", "pengine cluster doctor")
