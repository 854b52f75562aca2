"""Storms for a cluster with remote nodes and a guest. They have a small judge of their own; see README.md."""

import random
import time
from collections.abc import Callable

from rig.cluster import Cluster
from rig.trace import record

FIRST_SEED = 20000
REMOTES = ["r1", "r2", "r3"]
AGENTS = {
    "Scored": """#!/bin/sh
if [ "$1" = start ] || { [ "$1" = monitor ] && [ -e /run/drill/db.state ]; }; then
    crm_attribute --promotion --update 10
fi
exec /usr/lib/ocf/resource.d/drill/Trace "$@"
"""
}
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3 r1 r2 r3"
primitive vm ocf:drill:Guest params name=g1 meta remote-node=g1 allow-migrate=true op monitor interval=5s
primitive inner ocf:drill:Trace op monitor interval=3s
location inner-only inner rule -inf: #uname ne g1
primitive disk ocf:drill:Trace op monitor interval=3s
primitive app ocf:drill:Trace op monitor interval=3s
group stack disk app
location stack-home stack 100: r1
primitive db ocf:drill:Scored op monitor interval=3s role=Promoted op monitor interval=4s role=Unpromoted
clone dbs db meta promotable=true notify=true clone-max=3
location db-only dbs rule -inf: #kind ne remote
location vm-only vm rule -inf: #kind ne cluster
rsc_defaults resource-stickiness=10
""" + "".join(
    f"primitive {node} ocf:pacemaker:remote params reconnect_interval=10s "
    "op monitor interval=5s timeout=15s op start interval=0 timeout=20s\n"
    f"primitive keep{node} ocf:drill:Trace op monitor interval=3s\n"
    f"location keep{node}-only keep{node} rule -inf: #uname ne {node}\n"
    for node in REMOTES
)


def make_drill(seed: int) -> str:
    return f"""\"\"\"A storm with remote nodes, seed {seed}.\"\"\"
import sys
sys.path.append({__file__.rsplit("/", 2)[0]!r})
from weather.remotes import AGENTS, CONFIG, Storm
REMOTES, GUESTS, SECONDS = 3, 1, 150
def steps(c):
    Storm(c, {seed}).play()
"""


class Storm:
    def __init__(self, c: Cluster, seed: int) -> None:
        self.c = c
        self.random = random.Random(seed)
        self.faulty: set[str] = set()  # these machines may be fenced
        self.excused: set[str] = set()  # the pinned services of these remote nodes may be stopped
        self.later: list[tuple[float, Callable[[], object]]] = []
        self.down_since: dict[str, float] = {}
        self.cut: set[str] = set()
        self.frozen: set[str] = set()
        self.leaving: set[str] = set()  # a second SIGTERM would end their daemons at once
        self.unavailable: set[str] = set()  # the nodes that have been away or in standby

    def play(self) -> None:
        c = self.c
        c.start(inner="g1", app="r1", db="r1 r2 r3")
        events = [
            self.harm_node,
            self.harm_node,
            self.harm_remote,
            self.harm_guest,
            self.crash,
            self.change,
            self.change,
        ]
        for _ in range(self.random.randint(8, 14)):
            self.random.choice(events)()
            self.pass_time(self.random.choice([0, 0.5, 1, 3, 6, 10]))
        record("# all faults heal")
        while self.later or self.down_since:
            self.pass_time(1)
        self.judge_end()

    # Events

    def blame(self, machine: str) -> None:
        self.faulty.add(machine)
        self.excused.add(machine)
        self.c.may_fence(*self.faulty)

    def note_unavailable(self, machine: str) -> None:
        """A remote node with services is fenced if its host is lost, and no node is left for its connection."""
        self.unavailable.add(machine)
        if self.unavailable >= set(self.c.nodes):
            for remote in REMOTES:
                self.blame(remote)

    def healthy(self, machines: list[str]) -> list[str]:
        return [
            machine
            for machine in machines
            if self.c.runs(machine) and machine not in self.cut | self.frozen | self.leaving
        ]

    def harm(self, machine: str, kinds: list[str]) -> str:
        c, kind = self.c, self.random.choice(kinds)
        self.note_unavailable(machine)
        if kind == "TERM":
            self.leaving.add(machine)
        else:
            self.blame(machine)
        if kind == "power":
            c.power_off(machine)
        elif kind == "cut":
            c.cut_link(machine)
            self.cut.add(machine)
            self.after(self.random.choice([2, 8, 25]), lambda: self.mend(machine))
        else:
            c.signal(machine, kind)
            if kind == "STOP":
                self.frozen.add(machine)
                self.after(self.random.choice([2, 8, 25]), lambda: self.thaw(machine))
        return kind

    def mend(self, machine: str) -> None:
        if machine in self.cut:
            self.cut.remove(machine)
            if self.c.is_on(machine):
                self.c.mend_link(machine)

    def thaw(self, machine: str) -> None:
        if machine in self.frozen:
            self.frozen.remove(machine)
            if self.c.runs(machine):
                self.c.signal(machine, "CONT")

    def harm_node(self) -> None:
        nodes = self.healthy(self.c.nodes)
        if len(nodes) < 3 and (len(nodes) < 2 or self.random.random() < 0.7):
            return
        is_alone = not self.faulty & set(self.c.nodes) and len(nodes) == 3
        # A node without quorum stops the services on its remote nodes.
        if self.harm(self.random.choice(nodes), ["power", "cut", "KILL", "TERM"]) == "cut" or not is_alone:
            self.excused.update(REMOTES)

    def harm_remote(self) -> None:
        if remotes := self.healthy(REMOTES):
            remote = self.random.choice(remotes)
            self.blame(remote)  # the daemon of Pacemaker 2.1.5 doesn't shut down gracefully
            self.harm(remote, ["power", "cut", "KILL", "STOP", "TERM"])

    def harm_guest(self) -> None:
        if self.c.runs("g1"):
            if host := self.c.read("g1/host").strip():
                record(f"{host} vm crashes")
            self.c.power_off("g1")

    def crash(self) -> None:
        service = self.random.choice(["disk", "app", "db", "inner"])
        if places := self.c.where(service):
            self.c.crash(self.random.choice(places), service)

    def change(self) -> None:
        node, remote = self.random.choice(self.c.nodes), self.random.choice(REMOTES)
        kind, target = self.random.choice(
            [("move", remote), ("move", "vm"), ("standby", node), ("standby", remote), ("maintenance", remote)]
        )
        if kind == "move":
            self.command(f"crm_resource --resource {target} --move --node {node}")
            return self.after(8, lambda: self.command(f"crm_resource --resource {target} --clear"))
        if kind == "standby":
            self.note_unavailable(target)
            # With several nodes in standby, none may be left for the connections.
            self.excused.update([target] if target == remote else REMOTES)
        self.command(f"crm_attribute --node {target} --name {kind} --update true")
        self.after(8, lambda: self.command(f"crm_attribute --node {target} --name {kind} --delete"))

    def command(self, text: str) -> None:
        if nodes := self.healthy(self.c.nodes):
            self.c.launch(self.random.choice(nodes), f"command{time.monotonic_ns()}", f"timeout 20 {text}")

    # The operator

    def after(self, seconds: float, work: Callable[[], object]) -> None:
        self.later.append((time.monotonic() + seconds, work))

    def pass_time(self, seconds: float) -> None:
        end = time.monotonic() + seconds
        while True:
            self.c.watch(0.1)
            now = time.monotonic()
            due, self.later = (
                [work for at, work in self.later if at <= now],
                [job for job in self.later if job[0] > now],
            )
            for work in due:
                work()
            for machine in self.c.nodes + REMOTES:
                self.revive(machine, now)
            if now >= end:
                return

    def revive(self, machine: str, now: float) -> None:
        """Boot a machine that is off, and restart a daemon that has exited."""
        c = self.c
        if c.runs(machine):
            self.down_since.pop(machine, None)
        elif now - self.down_since.setdefault(machine, now) > (2 if c.is_on(machine) else 12):
            self.frozen.discard(machine)
            self.leaving.discard(machine)
            if not c.is_on(machine):
                self.cut.discard(machine)
                c.boot(machine, corosync=False)
            if machine in c.nodes and not c.runs(machine, "corosync"):
                c.launch(machine, "corosync", "corosync -f")
                c.watch(1)
            if c.is_on(machine):
                c.start_daemon(machine)
            self.down_since[machine] = now

    # The judge

    def judge_end(self) -> None:
        c, machines = self.c, [*self.c.nodes, *REMOTES, "g1"]
        wanted = {"inner": ["g1"], "db": REMOTES, "disk": ["r1"], "app": ["r1"]} | {f"keep{r}": [r] for r in REMOTES}
        repairs = [f"crm_resource --resource {resource} --clear" for resource in [*REMOTES, "vm"]]
        for kind in ("standby", "maintenance"):
            repairs += [f"crm_attribute --node {node} --name {kind} --delete" for node in machines[:-1]]

        def is_healed() -> bool:
            self.pass_time(5)
            if self.healthy(machines) != machines and not c.runs("n1"):
                return False
            c.attempt("n1", "; ".join(f"timeout 20 {command}" for command in [*repairs, "crm_resource --cleanup"]))
            self.pass_time(8)
            is_placed = all(c.where(service) == nodes for service, nodes in wanted.items())
            return is_placed and c.runs("n1") and c.online("n1") == set(machines) and not self.down_since

        c.wait(is_healed, "[placement] not all nodes and services come back", within=200)
        c.settle()
        for remote in set(REMOTES) - self.excused:
            stops = c.seen(f"{remote} keep{remote} (stop|start) begins")
            c.expect(not stops, f"[stopped] the service of the healthy {remote} was interrupted")
        ends = c.seen(r"\w+ daemon ends (101|134|139)")
        c.expect(not ends, f"[daemon] a daemon has crashed: {ends}")
        status = c.run("n2", "crm_mon --one-shot --inactive")
        c.expect(status.count(" Promoted") == 1 and "FAILED" not in status, f"[status] {status}")

        c.mark()
        c.may_fence()
        for node, service in [*((remote, f"keep{remote}") for remote in REMOTES), ("g1", "inner")]:
            c.crash(node, service)
            c.wait(f"{node} {service} start done", f"[neglect] the crash of {service} is not noticed", within=30)
        c.run("n1", "crm_attribute --name stop-all-resources --update true")
        c.wait(lambda: not any(map(c.where, wanted)), "[shutdown] not all services stop")
