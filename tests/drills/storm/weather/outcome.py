"""The judge of the end: when all faults are healed, is the cluster whole again?"""

import math
from collections.abc import Iterator
from xml.etree import ElementTree
from xml.etree.ElementTree import Element

from .causes import WORK, Causes
from .changes import value_in
from .plan import CLONES, GROUP

QUIET = 9  # seconds in which only monitors run; each service has two of them in that time


def unrest(causes: Causes) -> Iterator[str]:
    history = causes.history
    for node in causes.nodes:
        runs = history.find(node, "daemon", "runs", since=math.inf)
        if not runs or runs[0].begin > history.now - QUIET:
            yield f"[unrest] the daemon of {node} does not stay"
        elif history.find(node, "daemon", "gets TERM", since=runs[0].begin):
            yield f"[unrest] {node} was told to leave, and stays"
    for span in history.find(what=WORK, since=history.now - QUIET):
        if span.end < math.inf or span.begin > history.now - QUIET:
            yield f"[unrest] the cluster does not come to rest: {span}"


def services(cib: Element) -> list[Element]:
    return cib.findall("configuration/resources//primitive[@type='Storm']")


def wrong_places(causes: Causes, cib: Element) -> Iterator[str]:
    """Each service must run if a node is left for it, in the place that the constraints ask for."""
    history = causes.history

    def fit(*names: str) -> list[str]:
        """The nodes on which no failure bars these services. A new daemon forgets failures."""
        barring = r"start|stop|migrate_\w+" + ("|monitor" if "spare" in names else "")
        return [
            run.node
            for run in history.find(subject="daemon", what="runs", since=math.inf)
            if not causes.failures(run.node, "|".join(names), barring, run.begin, history.now)
        ]

    primary = history.places("db", "primary")
    if fit("db") and not primary:
        yield "[placement] db is promoted nowhere"
    for service in services(cib):
        name = service.attrib["id"]
        places, allowed = history.places(name), fit(*GROUP) if name in GROUP else fit(name)
        if name == "app":
            allowed = [node for node in allowed if node in primary]
        if (name == "mail" and not history.places("queue")) or service.find(".//*[@value='Stopped']") is not None:
            allowed = []
        moved_to = value_in(cib, f"place:{'site' if name in GROUP else name}")
        needed = allowed if name in CLONES else [moved_to] if moved_to in allowed else []
        if (allowed and not places) or not set(needed) <= set(places):
            yield f"[placement] {name} runs on {places}, but can run on {needed or allowed}"
    for name, host in (("ip", history.places("disk")), ("web", history.places("ip")), ("app", primary)):
        if history.places(name) not in ([], host):
            yield f"[placement] {name} runs on {history.places(name)}, but what it needs is on {host}"


def neglect(causes: Causes, cib: Element) -> Iterator[str]:
    """What runs must be configured, be monitored, and have the present parameters."""
    history, configured = causes.history, [service.attrib["id"] for service in services(cib)]
    for run in history.find(subject=r"(?!daemon|corosync|command\d).*", what="runs", since=math.inf):
        where = f"{run.subject} on {run.node}"
        monitors = history.find(run.node, run.subject, "monitor", since=history.now - QUIET)
        uses = history.find(run.node, run.subject, "uses .*")
        wanted = " ".join(f"{name}={value_in(cib, f'{name}:{run.subject}')}" for name in ("level", "size"))
        if run.subject not in configured:
            yield f"[neglect] {where} runs, and is not in the configuration"
        elif not any(monitor.result == "done" for monitor in monitors):
            yield f"[neglect] {where} has {'only failing monitors' if monitors else 'no monitor'}"
        elif uses and uses[-1].what != f"uses {wanted.replace('none', '')}":
            yield f"[neglect] {where} {uses[-1].what} instead of {wanted}"


def wrong_status(causes: Causes, statuses: dict[str, Element]) -> Iterator[str]:
    """What `crm_mon` says on each node must be true."""
    for node, status in statuses.items():
        online = [entry.get("name") for entry in status.findall("nodes/node[@online='true'][@unclean='false']")]
        if sorted(map(str, online)) != causes.nodes or status.find("nodes/node[@pending='true']") is not None:
            yield f"[status] {node} says that only {online} are online and clean, or that one is pending"
        entries = status.findall("resources//resource[@resource_agent='ocf:drill:Storm']")
        for name in sorted({entry.attrib["id"].partition(":")[0] for entry in entries}):
            said = sorted(
                (host.attrib["name"], entry.get("role"), entry.get("pending"), entry.get("failed"))
                for entry in entries
                for host in entry.findall("node")
                if entry.attrib["id"].partition(":")[0] == name
            )
            primary, role = causes.history.places(name, "primary"), "Unpromoted" if name == "db" else "Started"
            true = [(n, "Promoted" if n in primary else role, None, "false") for n in causes.history.places(name)]
            if said != true:
                yield f"[status] {node} says of {name} {said}, but true is {true}"
    coordinators = {dc.get("name") for status in statuses.values() for dc in status.findall("summary/current_dc")}
    if len(coordinators) != 1 or None in coordinators:
        yield f"[status] the nodes name the coordinators {coordinators}"


def differences(cibs: dict[str, Element]) -> Iterator[str]:
    def text(cib: Element) -> str:
        return ElementTree.canonicalize(ElementTree.tostring(cib.findall("configuration")[0]), strip_text=True)

    if len({text(cib) for cib in cibs.values()}) > 1:
        yield "[split] the nodes have different configurations"


def leftovers(causes: Causes) -> list[str]:
    left = causes.history.find(subject="(?!corosync).*", what="runs", since=math.inf)
    return [f"[shutdown] after a stop of all nodes there is still {span}" for span in left]
