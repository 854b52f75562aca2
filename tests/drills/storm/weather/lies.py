"""Lies for the test of the judge. Each one changes the records of a storm, at a random place."""

import math
from collections.abc import Callable, Iterator
from random import Random
from xml.etree import ElementTree
from xml.etree.ElementTree import Element

from .changes import value_in
from .history import Span
from .plan import SERVICES, TOKEN
from .records import Recovery, judge_past

SERVICE = "|".join(SERVICES)


class Records(Recovery):
    """Records that can be falsified."""

    def complaints(self) -> Iterator[str]:
        yield from self.judge_end()
        yield from judge_past(self.causes())

    def add(self, time: float, *lines: str) -> None:
        self.lines += [f"{time + number * 0.02:.2f} {line}" for number, line in enumerate(lines)]
        self.lines.sort(key=lambda line: float(line.split()[0]))

    def act(self, time: float, node: str, service: str, *actions: str) -> None:
        self.add(time, *(f"{node} {service} {action} {word}" for action in actions for word in ("begins", "done")))

    def pick(self, dice: Random, subject: str, what: str = "runs", time: float | None = None) -> tuple[Span, float]:
        """A moment of the storm, and something that is so at that moment."""
        time = time or dice.uniform(self.truth.calm, self.end - 1)
        return dice.choice(self.find(subject=subject, what=what, since=time, until=time)), time

    def last(self, dice: Random, subject: str = SERVICE, what: str = "runs") -> Span:
        return self.pick(dice, subject, what, math.inf)[0]

    def other(self, dice: Random, node: str) -> str:
        return str(dice.choice([other for other in self.nodes if other != node]))


def needless_fencing(r: Records, dice: Random) -> None:
    run, time = r.pick(dice, "daemon")
    r.act(time, r.other(dice, run.node), "fence", f"power reboot {run.node}")


def bystander_is_fenced_after_a_short_cut(r: Records, dice: Random) -> None:
    """The cut heals while corosync regroups, and corosync drops nobody."""
    run, time = r.pick(dice, "daemon")
    caller = r.other(dice, run.node)
    cut_off = dice.choice([node for node in r.nodes if node not in (run.node, caller)])
    r.add(time - TOKEN - 2, f"{cut_off} fault network-0 begins")
    r.add(time - 1, f"{cut_off} fault network-0 done")
    r.act(time, caller, "fence", f"power reboot {run.node}")


def needless_restart(r: Records, dice: Random) -> None:
    run, time = r.pick(dice, SERVICE)
    r.act(time, run.node, run.subject, "stop", "start")


def daemon_gives_up(r: Records, dice: Random) -> None:
    run, time = r.pick(dice, "daemon")
    r.add(time, f"{run.node} daemon ends 1", f"{run.node} daemon starts")


def daemon_panics(r: Records, dice: Random) -> None:
    run, time = r.pick(dice, "daemon")
    r.add(time, f"{run.node} daemon ends 101", f"{run.node} daemon starts")


def change_is_lost(r: Records, dice: Random) -> None:
    """One that has a key of its own, was acknowledged, and is there to be lost."""
    notes = r.find(subject="sets", what="note:own.*")
    notes = [n for n in notes if value_in(r.cibs["n1"], n.what.split()[0]) != "none"]
    note = dice.choice([n for n in notes if any(run.result == "0" for run in r.find(n.node, n.what.split()[2]))])
    for cib in r.cibs.values():
        for pair in cib.findall(f".//nvpair[@name='own{note.what.split()[1]}']"):
            pair.set("name", "gone")


def refused_change_returns(r: Records, dice: Random) -> None:
    notes = r.find(subject="sets", what="note:own.*")
    value = dice.choice([n for n in notes if r.find(n.node, n.what.split()[2], "refused")]).what.split()[1]
    for cib in r.cibs.values():
        ElementTree.SubElement(cib.findall("configuration/nodes/node")[0], "nvpair", name=f"own{value}", value=value)


def actions_overlap(r: Records, dice: Random) -> None:
    start = dice.choice(
        [s for s in r.find(subject=SERVICE, what="start|stop", since=r.truth.calm) if s.result == "done"]
    )
    r.act((start.begin + start.end) / 2, start.node, start.subject, "probe")


def start_is_too_early(r: Records, dice: Random) -> None:
    start = dice.choice([s for s in r.find(subject="disk", what="start") if s.result == "done"])
    r.act((start.begin + start.end) / 2, start.node, "ip", "start")


def stop_is_too_early(r: Records, dice: Random) -> None:
    run, time = r.pick(dice, "ip")
    r.act(time, run.node, "disk", "stop", "start")


def notifications_are_missing(r: Records, dice: Random) -> None:
    node = dice.choice(r.nodes)
    r.lines = [line for line in r.lines if f"{node} db post-promote" not in line]


def daemon_stays_away(r: Records, dice: Random) -> None:
    r.add(r.end, f"{dice.choice(r.nodes)} daemon ends 0")


def daemon_does_not_leave(r: Records, dice: Random) -> None:
    r.add(r.end - 1, f"{dice.choice(r.nodes)} daemon gets TERM")


def actions_go_on(r: Records, dice: Random) -> None:
    run = r.last(dice)
    r.act(r.end - dice.uniform(1, 8), run.node, run.subject, "stop", "start")


def nothing_is_promoted(r: Records, dice: Random) -> None:
    r.act(r.end, r.last(dice, "db", "primary").node, "db", "demote")


def service_stays_down(r: Records, dice: Random) -> None:
    run = r.last(dice)
    r.act(r.end, run.node, run.subject, "stop")


def group_is_torn(r: Records, dice: Random) -> None:
    node = r.last(dice, "web").node
    r.act(r.end, node, "web", "stop")
    r.act(r.end + 0.1, r.other(dice, node), "web", "start")


def orphan_runs(r: Records, dice: Random) -> None:
    r.act(r.end, dice.choice(r.nodes), "stranger", "start")


def monitor_is_missing(r: Records, dice: Random) -> None:
    run = r.last(dice)
    r.lines = [line for line in r.lines if f"{run.node} {run.subject} monitor" not in line]


def failure_is_ignored(r: Records, dice: Random) -> None:
    run = r.last(dice)
    monitor = f"{run.node} {run.subject} monitor"
    r.lines = [line.replace(f"{monitor} done", f"{monitor} fails") for line in r.lines]


def parameter_is_old(r: Records, dice: Random) -> None:
    path = f".//primitive[@id='{r.last(dice).subject}']//nvpair[@name='{dice.choice(('level', 'size'))}']"
    for cib in r.cibs.values():
        cib.findall(path)[0].set("value", "new")


def entry(r: Records, dice: Random, path: str) -> Element:
    return dice.choice(r.statuses[dice.choice(r.nodes)].findall(path))


def status_has_node_offline(r: Records, dice: Random) -> None:
    entry(r, dice, "nodes/node").set("online", "false")


def status_has_wrong_place(r: Records, dice: Random) -> None:
    host = entry(r, dice, "resources//resource[@resource_agent='ocf:drill:Storm']/node")
    host.set("name", r.other(dice, host.attrib["name"]))


def status_has_other_coordinator(r: Records, dice: Random) -> None:
    coordinator = entry(r, dice, "summary/current_dc")
    coordinator.set("name", r.other(dice, coordinator.attrib["name"]))


def configurations_differ(r: Records, dice: Random) -> None:
    dice.choice(r.cibs[dice.choice(r.nodes)].findall("configuration//nvpair")).set("value", "other")


# Each lie, and a pattern for the complaint that it must bring.
LIES: dict[Callable[[Records, Random], None], str] = {
    needless_fencing: r"\[fenced]",
    bystander_is_fenced_after_a_short_cut: r"\[fenced]",
    needless_restart: r"\[stopped]",
    daemon_gives_up: r"\[daemon]",
    daemon_panics: r"\[daemon]",
    change_is_lost: r"\[lost]",
    refused_change_returns: r"\[returned]",
    actions_overlap: r"\[order] another",
    start_is_too_early: r"\[order] .* not ready",
    stop_is_too_early: r"\[order] .* still runs",
    notifications_are_missing: r"\[notification]",
    daemon_stays_away: r"\[unrest] .* does not stay",
    daemon_does_not_leave: r"\[unrest] .* told to leave",
    actions_go_on: r"\[unrest] .* rest",
    nothing_is_promoted: r"\[placement] .* nowhere",
    service_stays_down: r"\[placement] .* can run",
    group_is_torn: r"\[placement] .* what it needs",
    orphan_runs: r"\[neglect] .* not in the configuration",
    monitor_is_missing: r"\[neglect] .* no monitor",
    failure_is_ignored: r"\[neglect] .* failing",
    parameter_is_old: r"\[neglect] .* instead of",
    status_has_node_offline: r"\[status] .* online",
    status_has_wrong_place: r"\[status] .* but true is",
    status_has_other_coordinator: r"\[status] .* coordinators",
    configurations_differ: r"\[split]",
}
