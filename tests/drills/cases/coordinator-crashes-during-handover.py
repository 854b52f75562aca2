"""A primary that hands its role over in a rollout gets the new parameter, even if the coordinator crashes.

Situation: db gets a new parameter. While the primary is demoted, the coordinator's daemon crashes and is started again.
Right result: each replica restarts once, two always serve, and there is a primary in the end.
Rules: NODE-93, NODE-96.
"""

NOT_UNDER_PACEMAKER = "Pacemaker fences a node whose daemon crashes, and hands no role over"
SECONDS = 60
CONFIG = """
node 1: n1 attributes master-db=10
node 2: n2 attributes master-db=10
node 3: n3 attributes master-db=10
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive db ocf:drill:Versioned params password=old \
  op monitor interval=4s role=Unpromoted op monitor interval=3s role=Promoted
clone dbs db meta promotable=true clone-max=3 min-available=2
op_defaults timeout=120s
"""
AGENTS = {
    # Keeps the password of its last start in a file.
    "Versioned": """#!/bin/sh
[ "$1" != start ] || echo "$OCF_RESKEY_password" >"/run/drill/${OCF_RESOURCE_INSTANCE%:*}.version"
exec /usr/lib/ocf/resource.d/drill/Trace "$@"
"""
}


def versions(c, service):
    return {node: c.file(node, f"{service}.version").read_text().strip() for node in c.where(service)}


def primaries(c):
    return [node for node in c.where("db") if c.file(node, "db.state").read_text().strip() == "promoted"]


def fewest_serving(c, service, serving):
    serving, fewest = set(serving), len(serving)
    for line in c.seen(f"n. ({service} (stop begins|start done)|machine off .*)"):
        serving = serving | {line[:2]} if "start" in line else serving - {line[:2]}
        fewest = min(fewest, len(serving))
    return fewest


def expect_new(c, service, count):
    c.happens(lambda: list(versions(c, service).values()) == ["new"] * count, within=35)
    c.settle()
    found = versions(c, service)
    c.expect(list(found.values()) == ["new"] * count, f"the rollout ends with {found}")


def steps(c):
    c.start(db="n1 n2 n3")
    c.wait(lambda: primaries(c), "db has no primary")
    (primary,) = primaries(c)
    c.hold(primary, "db", "demote")
    c.run("n1", "pengine configure set db.password=new")
    c.wait(f"{primary} db demote begins", "the primary is not demoted")
    coordinator = c.coordinator_first()[0]
    c.signal(coordinator, "KILL")
    c.wait_ended(coordinator)
    c.release(primary, "db", "demote")
    c.watch(1)
    c.start_daemon(coordinator)
    c.wait_online(*c.nodes)
    expect_new(c, "db", 3)
    c.expect(len(primaries(c)) == 1, "db has no primary")
    c.expect(len(c.seen("n. db stop begins")) == 3, "a replica has restarted twice")
    c.expect(fewest_serving(c, "db", c.nodes) == 2, "fewer than two replicas have served")
