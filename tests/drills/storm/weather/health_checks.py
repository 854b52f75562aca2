"""Storms in which a load balancer asks every node for the primary. They have a judge of their own."""

import random
import time
from collections.abc import Callable
from itertools import groupby, permutations
from typing import NamedTuple

from rig.cluster import Cluster
from rig.trace import record

FIRST_SEED = 30000
AGENTS = {
    "Scored": """#!/bin/sh
if [ "$1" = start ]; then crm_attribute --promotion --update 10; fi
exec /usr/lib/ocf/resource.d/drill/Trace "$@"
""",
}
DEVICES = {
    "power": 'stonith:fence_drill params pcmk_host_list="{nodes}" pcmk_delay_base="n1:3s"',
    "storage": 'stonith:fence_drill params pcmk_host_list="{nodes}" cuts=storage pcmk_status_action=status '
    "meta provides=unfencing\nproperty stonith-action=off",
}
# It runs on the node itself, because a load balancer may well reach a node that the other nodes don't.
BALANCER = """
import socket, sys, time
with open(sys.argv[1], "a", buffering=1) as answers:
    while True:
        asked = time.monotonic()
        try:
            with socket.create_connection(("127.0.0.1", 9664), timeout=2) as connection:
                connection.sendall(b"GET /primary/db HTTP/1.0\\r\\n\\r\\n")
                is_yes = connection.recv(12).endswith(b" 200")
        except OSError:
            is_yes = False
        print(asked, time.monotonic(), int(is_yes), file=answers)
        time.sleep(0.05)
"""


def make_drill(seed: int) -> str:
    count, fencing = 2 + seed % 2, ("power", "storage")[seed // 2 % 2]
    nodes = [f"n{number}" for number in range(1, count + 1)]
    config = "".join(f"node {number}: {node}\n" for number, node in enumerate(nodes, 1))
    config += f"""primitive device {DEVICES[fencing].format(nodes=" ".join(nodes))}
primitive db ocf:drill:Scored op monitor interval=2s role=Promoted op monitor interval=3s role=Unpromoted
clone dbs db meta promotable=true
"""
    return f"""\"\"\"A storm with health checks, {count} nodes and {fencing} fencing, seed {seed}.\"\"\"
import sys
sys.path.append({__file__.rsplit("/", 2)[0]!r})
from weather.health_checks import AGENTS, Storm
NODES, TOKEN, SECONDS, CONFIG = {count}, 3, 150, {config!r}
def steps(c):
    Storm(c, {seed}).play()
"""


class Answer(NamedTuple):
    """The node gave it at some moment between the two times."""

    asked: float
    received: float
    is_yes: bool


def spans_of_yes(answers: list[Answer]) -> list[tuple[float, float]]:
    """The times during which a node surely said yes. A gap is a reboot, or a daemon that stood still."""
    spans = []
    for is_yes, equal in groupby(answers, key=lambda answer: answer.is_yes):
        run = list(equal) if is_yes else []
        first = 0
        for index, answer in enumerate(run):
            if index + 1 == len(run) or run[index + 1].received - answer.asked > 1:
                spans.append((run[first].received, answer.asked))
                first = index + 1
    return spans


def second_yes(answers: dict[str, list[Answer]]) -> str | None:
    """Finds a yes that one node gave while another said yes before and after it."""
    for one, other in permutations(answers, 2):
        for start, end in spans_of_yes(answers[one]):
            within = [yes for yes in answers[other] if yes.is_yes and start <= yes.asked and yes.received <= end]
            if within:
                return f"{one} and {other} both say yes, {len(within)} times from {within[0].asked:.2f}"
    return None


class Storm:
    def __init__(self, c: Cluster, seed: int) -> None:
        self.c = c
        self.random = random.Random(seed)
        self.later: list[tuple[float, Callable[[], object]]] = []
        self.down_since: dict[str, float] = {}
        self.score = 100

    def play(self) -> None:
        c = self.c
        c.write("balancer.py", BALANCER)
        c.may_fence(*c.nodes)
        c.boot(*c.nodes)
        for node in c.nodes:
            self.start(node)
        c.wait_online(*c.nodes)
        faults = [self.cut, self.cut, self.freeze, self.freeze, self.kill, self.switch_over, self.refresh, self.crash]
        for _ in range(self.random.randint(5, 7)):
            # Most faults hit a serving primary. The others come in the middle of a reaction.
            if self.random.random() < 0.75:
                self.await_primary()
            serving = self.serving()
            self.random.choice(faults)(self.random.choice(serving * 4 + c.nodes))
            self.pass_time(self.random.choice([1, 4, 10, 14]))
        record("# all faults heal")
        while self.later:
            self.pass_time(1)
        self.await_primary()
        self.pass_time(3)
        answers = {node: self.answers(node) for node in c.nodes}
        if complaint := second_yes(answers):
            c.expect(False, f"[two primaries] {complaint}")

    def answers(self, node: str) -> list[Answer]:
        lines = (line.split() for line in self.c.read(f"answers{node[1:]}.log").splitlines())
        return [Answer(float(words[0]), float(words[1]), words[2] == "1") for words in lines if len(words) == 3]

    def serving(self) -> list[str]:
        lately = time.monotonic() - 1
        last = {node: self.answers(node)[-1:] for node in self.c.nodes}
        return [node for node in last if any(answer.is_yes and answer.received > lately for answer in last[node])]

    def await_primary(self) -> None:
        def is_whole() -> bool:
            self.pass_time(1)
            is_quiet = not self.later and not self.down_since
            return is_quiet and len(self.serving()) == 1 and self.c.where("db") == self.c.nodes

        self.c.wait(is_whole, "[outage] the cluster doesn't become whole, with one node that says yes", within=150)

    # Faults

    def cut(self, node: str) -> None:
        if self.c.is_on(node):
            self.c.cut_link(node)
            self.after(self.random.choice([2, 9, 16]), lambda: self.mend(node))

    def mend(self, node: str) -> None:
        if self.c.is_on(node):
            self.c.mend_link(node)

    def freeze(self, node: str) -> None:
        c, program = self.c, self.random.choice(["corosync", "corosync", "daemon"])
        if c.runs(node, program):
            c.signal(node, "STOP", program)
            self.after(self.random.choice([2, 9, 16]), lambda: self.thaw(node, program))

    def thaw(self, node: str, program: str) -> None:
        if self.c.runs(node, program):
            self.c.signal(node, "CONT", program)

    def kill(self, node: str) -> None:
        program = self.random.choice(["corosync", "daemon"])
        if self.c.runs(node, program):
            self.c.signal(node, "KILL", program)

    def crash(self, node: str) -> None:
        if node in self.c.where("db"):
            self.c.crash(node, "db")

    def switch_over(self, node: str) -> None:
        self.score += 100
        other = self.random.choice([other for other in self.c.nodes if other != node])
        self.command(other, f"crm_attribute --lifetime reboot --name master-db --update {self.score}")

    def refresh(self, node: str) -> None:
        self.command(node, "crm_resource --refresh")

    def command(self, node: str, text: str) -> None:
        if self.c.runs(node):
            self.c.launch(node, f"command{time.monotonic_ns()}", f"timeout 20 {text}")

    # The operator

    def start(self, node: str) -> None:
        self.c.start_daemon(node, options="--metrics 9664")
        if not self.c.runs(node, "balancer"):
            self.c.launch(node, "balancer", f"python3 -I /srv/balancer.py /srv/answers{node[1:]}.log")

    def after(self, seconds: float, work: Callable[[], object]) -> None:
        self.later.append((time.monotonic() + seconds, work))

    def pass_time(self, seconds: float) -> None:
        end = time.monotonic() + seconds
        while (now := time.monotonic()) < end:
            self.c.watch(0.1)
            due = [work for at, work in self.later if at <= now]
            self.later = [job for job in self.later if job[0] > now]
            for work in due:
                work()
            for node in self.c.nodes:
                self.revive(node, now)

    def revive(self, node: str, now: float) -> None:
        """Start a killed daemon again. Reboot a machine that is off, has no corosync, or has lost its storage."""
        c = self.c
        storage = c.seen(f"{node} (?P<part>storage off|storage on|machine off.*)")
        needs_boot = not c.runs(node, "corosync") or storage[-1:] == ["storage off"]
        if c.runs(node) and not needs_boot:
            self.down_since.pop(node, None)
        elif now - self.down_since.setdefault(node, now) > (12 if needs_boot else 1):
            if needs_boot:
                if c.is_on(node):
                    c.power_off(node)
                c.boot(node, corosync=False)
                c.launch(node, "corosync", "corosync -f")
                c.watch(1)
            self.start(node)
            self.down_since[node] = time.monotonic()
