"""The cluster keeps its limits, and shows that it is busy.

Situation: batch-limit is 2, and three slow services start, each on its own node. Then migration-limit is 1,
and two of them migrate from different nodes to the same one.
Right result: two starts run at once, and the cluster is not idle meanwhile. The migrations run one after the other.
Rules: NODE-33 (batch-limit; a migration counts on its target), NODE-27 (independent actions run side by side),
NODE-35 (S_IDLE only without a transition), EXEC-11 (crm_mon shows a pending start).
"""

CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive a ocf:drill:Trace meta allow-migrate=true
primitive b ocf:drill:Trace meta allow-migrate=true
primitive c ocf:drill:Trace
location a-home a 100: n1
location b-home b 100: n2
location c-home c 100: n3
location gather { a b } rule 200: defined gather
op_defaults timeout=120s
property batch-limit=2 migration-limit=1 stop-all-resources=true
"""
HOMES = {"a": "n1", "b": "n2", "c": "n3"}


def steps(c):
    def is_idle():
        return "S_IDLE" in c.run("n1", f"crmadmin -S {c.coordinator_first()[0]}")

    c.start()
    for service, node in HOMES.items():
        c.hold(node, service, "start")
    c.run("n1", "crm_attribute --name stop-all-resources --update false")
    c.wait(lambda: len(c.seen("n. . start begins")) >= 2, "two starts do not run side by side")
    c.watch(4)
    c.expect(len(c.seen("n. . start begins")) == 2, "three starts run at once")
    c.expect(not is_idle(), "crmadmin reports S_IDLE during a start")
    c.expect("Starting" in c.run("n1", "crm_mon -1 -r"), "crm_mon does not show that services are starting")
    for service, node in HOMES.items():
        c.release(node, service, "start")
    c.wait(lambda: all(map(c.where, HOMES)) and is_idle(), "the cluster does not become idle")

    c.hold("n1", "a", "migrate_to")
    c.hold("n2", "b", "migrate_to")
    c.run("n3", "attrd_updater --name gather --update yes")
    c.wait("n. . migrate_to begins", "nothing migrates")
    c.watch(4)
    c.expect(len(c.seen("n. . migrate_to begins")) == 1, "two services migrate to n3 at once")
    c.release("n1", "a", "migrate_to")
    c.release("n2", "b", "migrate_to")
    c.wait(lambda: len(c.seen("n3 . migrate_from done")) == 2, "not both services migrate")
