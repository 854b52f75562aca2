"""The judge of single actions: do they keep the order of the constraints, are they announced, and is none hasty?"""

import itertools
from collections.abc import Iterator

from .causes import ECHO, Causes
from .plan import NEEDS

EARLY = 2.5  # a monitor that begins so few seconds after the one before is no regular one


def misconduct(causes: Causes) -> Iterator[str]:
    yield from wrong_order(causes)
    yield from missing_notifications(causes)
    yield from hasty_monitors(causes)
    find = causes.history.find
    for action in find(subject="(?!fence|fault).*", what="(?!runs|primary|monitor).*"):
        if action.result == "killed":
            timed_out = causes.failures(action.node, action.subject, action.what, action.end, action.end)
            if not timed_out and causes.undisturbed(action.node, action.begin, action.end):
                yield f"[order] another action begins before the end of {action}"


def wrong_order(causes: Causes) -> Iterator[str]:
    find = causes.history.find
    for service, needed, role, together in NEEDS:
        for start in find(subject=service, what="start"):
            node, time = start.node if together else ".*", start.begin
            before = find(node, needed, role, time - ECHO, time)
            vanished = find(node, needed, "crashes", time - ECHO, time) or any(run.result == "off" for run in before)
            busy = find(node, needed, "start|stop" if role == "runs" else "promote|demote", time + 0.01, time - 0.01)
            if (busy and together) or ((busy or not find(node, needed, role, time, time)) and not vanished):
                yield f"[order] {needed} is not ready for {start}"
        for stop in find(subject=needed, what="stop" if role == "runs" else "demote"):
            time = stop.begin
            for run in find(stop.node if together else ".*", service, "runs", time + 0.01, time - 0.01):
                reachable = run.node == stop.node or not any(causes.away(n, time, time) for n in (run.node, stop.node))
                stuck = causes.failures(run.node, service, "stop", run.begin, time)
                if reachable and not stuck and find(stop.node, needed, role, time, time):
                    yield f"[order] {service} still runs on {run.node} at {stop}"


def missing_notifications(causes: Causes) -> Iterator[str]:
    """A replica must hear of each promotion, unless its node or the primary's is in trouble."""
    history = causes.history
    for promote in history.find(subject="db", what="promote"):
        since, until = promote.begin - 1, promote.end + 3
        calm = all(causes.undisturbed(node, since, until) for node in causes.nodes)
        if not calm:
            until = promote.end + 20
        if promote.result != "done" or until > history.now:
            continue
        if not calm and causes.away(promote.node, since, promote.end + 2):
            continue
        for run in history.find(subject="db", what="runs", since=until, until=promote.begin if calm else since - 5):
            away = not calm and causes.away(run.node, since, until)
            troubled = away or causes.failures(run.node, "db", ".*", since, until)
            if not troubled and not history.find(run.node, "db", "post-promote", promote.end, until):
                yield f"[notification] db on {run.node} hears nothing after {promote}"


def hasty_monitors(causes: Causes) -> Iterator[str]:
    """A failure would move `spare` or the primary, so only a regular monitor may meet their restart by hand."""
    find = causes.history.find
    for pause in find(subject="spare|db", what="pauses"):
        node, service, since = pause.node, pause.subject, pause.begin
        until = min((end.begin for end in find(node, service, "returns|crashes", since)), default=since)
        is_renewed = find(".*", "sets", "maintenance .*", since - ECHO, until) or causes.away(node, since, until)
        if is_renewed or (service == "db" and not find(node, service, "primary", since, since)):
            continue
        actions = find(node, service, "monitor|probe|start|promote|reload-agent", since - EARLY, until)
        for before, monitor in itertools.pairwise(actions):
            is_early = before.what == monitor.what == "monitor" and monitor.begin < before.end + EARLY
            if is_early and monitor.result == "finds-nothing" and since <= monitor.begin <= until:
                yield f"[hasty] {monitor} comes early, during a restart by hand"
