"""Starts that wait for room all run once, although their transition is aborted and its coordinator crashes.

Situation: each node may run one action at a time. Twelve services are to start, and the starts on n2 hang. The
administrator stops a service that still waits there, and the daemon of the coordinator crashes. Pacemaker gets no
crash.
Right result: n2 holds up no other node, and never has two starts at once. All other services start exactly once.
Rules: NODE-33.
"""

CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
property node-action-limit=1
rsc_defaults target-role=Stopped
"""
# Each node has four services.
HOMES = {f"web{number}": f"n{number % 3 + 1}" for number in range(12)}
for name, home in HOMES.items():
    CONFIG += f"primitive {name} ocf:drill:Trace op start timeout=90s op monitor interval=10s\n"
    CONFIG += f"location {name}-home {name} 100: {home}\n"


def steps(c):
    c.start()
    slow = [name for name, home in HOMES.items() if home == "n2"]
    for name in slow:
        c.hold("n2", name, "start")
    c.run("n1", "crm_attribute --type rsc_defaults --name target-role --update Started")
    c.wait(lambda: len(c.seen("n[13] web.* start done")) == 8, "n2 holds up the other nodes", within=20)
    begun = c.seen("n2 (?P<part>web.*) start begins")
    c.expect(len(begun) == 1, f"n2 starts {begun} at once")
    unwanted = next(name for name in slow if name not in begun)
    c.forbid(f"n. {unwanted} start begins", "a service starts after it was stopped")
    c.run("n1", f"crm_resource --resource {unwanted} --meta --set-parameter target-role --parameter-value Stopped")
    if not c.under_pacemaker:
        c.crash_daemon(c.coordinator_first()[0])
    c.watch(2)
    for name in slow:
        c.release("n2", name, "start")
    for name, home in HOMES.items():
        if name != unwanted:
            c.wait(f"{home} {name} monitor done", f"{name} gets no monitor on {home}", within=20)
    starts = c.seen("n. (?P<part>web.*) start begins")
    c.expect(sorted(starts) == sorted(set(HOMES) - {unwanted}), f"wrong starts: {starts}")
