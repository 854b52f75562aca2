"""The judge of interruptions: was there a cause for each stop, demotion and migration?

A cause must concern the running instance or something that it needs. It is used up once the instance has started anew.
"""

from collections.abc import Iterator

from .causes import ECHO, LAG, Causes
from .changes import changes_of, possible_values
from .history import Span
from .plan import GROUP, NEEDS, SERVICES


def needless_stops(causes: Causes) -> Iterator[str]:
    find = causes.history.find
    for stop in find(what="stop|migrate_to|demote", since=causes.calm):
        role = "primary" if stop.what == "demote" else "runs"
        for run in find(stop.node, stop.subject, role, stop.begin, stop.begin):
            if not is_awake(causes, stop.node, stop.begin):
                yield f"[stopped] no daemon can have begun {stop}"
            elif not may_stop(causes, run, earliest_decision(causes, run, stop.begin), stop.begin):
                yield f"[stopped] no cause for {stop}"


def is_awake(causes: Causes, node: str, time: float) -> bool:
    find = causes.history.find
    is_frozen = find(node, "fault", "freeze.*", since=time + 1, until=time - 1)
    return bool(find(node, "daemon", "runs", time - 1, time)) and not is_frozen


def earliest_decision(causes: Causes, run: Span, time: float) -> float:
    """A plan is given up when its cause is gone. But an action waits for a frozen daemon, and for the one before it."""
    find, since = causes.history.find, time - LAG
    delays = find(".*", "fault", "freeze.*", since, time) + find(
        run.node, run.subject, "(?!runs|primary).*", since, time
    )
    return max(
        run.begin,
        min([time, *(delay.begin for delay in delays if delay.end <= time and delay.end - delay.begin > 1)]) - LAG,
    )


def may_stop(causes: Causes, run: Span, since: float, time: float) -> bool:
    """The stop was decided between `since` and `time`."""
    reasons = (must_leave_node, has_failed, is_changed, is_wanted_elsewhere, loses_support)
    return any(reason(causes, run, since, time) for reason in reasons)


def must_leave_node(causes: Causes, run: Span, since: float, time: float) -> bool:
    """If the instance starts there again, the reason to leave must have passed by then."""
    find, node = causes.history.find, run.node
    daemon = find(node, "daemon", "runs", until=time)[-1]
    starts = find(node, run.subject, "start", time, daemon.end)
    back = next((start.begin for start in starts if start.begin > time), None)
    standby = f"standby:{node}"
    if find(node, "daemon", "gets TERM", daemon.begin, time) and not back:
        return True
    is_adopted = daemon.begin > run.begin and causes.joined(daemon) > causes.busy_since(time)
    if back and not is_adopted and is_singled_out(causes, run, since, back):
        return False
    if "true" in possible_values(causes, standby, since, time) and (
        not back or "false" in possible_values(causes, standby, time, back)
    ):
        return True
    if (
        not causes.freezes
        and causes.may_lack_quorum(node, since, time)
        and (not back or (may_regain_quorum(causes, time, back) and not causes.lacks_quorum(node, back)))
    ):
        return True
    # After a failed stop the node waits to be fenced, and gets nothing back.
    return is_adopted or (not back and bool(causes.failures(node, ".*", "stop", daemon.begin, time)))


def is_singled_out(causes: Causes, run: Span, since: float, until: float) -> bool:
    """A reason to leave a node holds for all its services. So one that nothing needs would have begun to leave, too."""
    find, needed = causes.history.find, {need[1] for need in NEEDS}
    others = "|".join(service for service in SERVICES if service != run.subject)
    staying = [other for other in find(run.node, others, "runs", until, since) if other.subject not in needed]
    return bool(staying) and not find(run.node, others, "stop|demote|migrate_to", since, until)


def may_regain_quorum(causes: Causes, since: float, until: float) -> bool:
    find = causes.history.find
    healed = [fault.end for fault in find(subject="fault", what="(network|freeze).*")]
    started = [run.begin for run in find(subject="corosync", what="runs")]
    return any(moment < until and causes.regrouped(moment) > since for moment in healed + started)


def has_failed(causes: Causes, run: Span, since: float, time: float) -> bool:
    find = causes.history.find
    migrations = find(".*", run.subject, r"migrate_\w+", run.begin - LAG, time - 0.01)
    # A service that can't start takes along what it must run with.
    partners = "|".join(GROUP) if run.subject in GROUP else "app" if run.what == "primary" else run.subject
    return bool(
        causes.failures(run.node, run.subject, ".*", run.begin, time - 0.01)
        or causes.failures(run.node, partners, "start", run.begin, time)
        or (run.what == "primary" and may_follow_partner(causes, run, since, time))
        or any(
            step.result != "done" or causes.away(step.node, step.begin, min(time, step.end + causes.regroup))
            for step in migrations
        )
    )


def may_follow_partner(causes: Causes, primary: Span, since: float, time: float) -> bool:
    """A primary beside which `app` could not start earlier gives way as soon as there is another instance."""
    find = causes.history.find
    daemon = find(primary.node, "daemon", "runs", until=time)[-1]
    has_rival = any(start.node != primary.node for start in find(".*", primary.subject, "start", since, time))
    return has_rival and bool(causes.failures(primary.node, "app", "start", daemon.begin, time))


def is_changed(causes: Causes, run: Span, since: float, time: float) -> bool:
    if run.subject not in SERVICES:
        # A removal stops the service first, and can still be refused afterwards.
        key = f"exists:{run.subject}"
        refused = [change for change in changes_of(causes, key) if change.refused and change.value == "false"]
        return "false" in possible_values(causes, key, since, time) or any(change.begin < time for change in refused)
    uses = causes.history.find(run.node, run.subject, "uses .*", until=time)
    used = {span.what.rpartition("size=")[2] for span in uses[-1:]}
    return bool(possible_values(causes, f"size:{run.subject}", since, time) - used)


def is_wanted_elsewhere(causes: Causes, run: Span, since: float, time: float) -> bool:
    name = "site" if run.subject in GROUP else run.subject
    places = possible_values(causes, f"place:{name}", since, time)
    if not causes.sticky and name in causes.homes:
        places.add(causes.homes[name])
    find = causes.history.find
    targets = [node for node in places - {run.node} if find(node, "daemon", "runs", since, time)]
    again = next((start for start in find(subject=run.subject, what="start", since=time) if start.begin > time), None)
    if not again or again.node != run.node:
        return bool(targets)
    # A move ends on the old node only if something has called it off.
    meanwhile = (since - causes.regroup, again.begin)
    is_called_off = find(subject=r"command\d+", since=since, until=again.begin) or causes.failures(
        ".*", ".*", "start|migrate_.*", since, again.begin
    )
    return any(
        is_called_off or causes.blows(node, *meanwhile) or find(node, "daemon", "gets TERM", *meanwhile)
        for node in targets
    )


def loses_support(causes: Causes, run: Span, since: float, time: float) -> bool:
    for service, needed, role, together in NEEDS:
        if service == run.subject:
            steady = causes.history.find(run.node if together else ".*", needed, role, since=time, until=run.begin)
            return not steady or any(
                may_stop(causes, other, since, time)
                or (other.node != run.node and causes.blows(other.node, since - ECHO, time))
                or (other.node != run.node and causes.freezes and causes.is_cut_off(run.node, since, time))
                for other in steady
            )
    return False
