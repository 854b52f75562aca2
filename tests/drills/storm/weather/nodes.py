"""The judge of nodes: was there a cause for each fencing, and for each exit of a daemon?"""

from collections.abc import Iterator

from .causes import ECHO, LAG, Causes
from .changes import possible_values
from .history import Span
from .plan import HEAD_START, TOKEN

SILENCE = 19  # the others wait 30 seconds after a daemon's last heartbeat, which may be 10 seconds old


def needless_losses(causes: Causes) -> Iterator[str]:
    for call in causes.history.find(subject="fence"):
        if not may_be_fenced(causes, call.node, call.what.split()[-1], call.begin):
            yield f"[fenced] no cause for {call}"
    for run in causes.history.find(subject="daemon", what="runs"):
        if run.result.isdigit() and not may_exit(causes, run):
            yield f"[daemon] the daemon of {run.node} exits by itself with {run.result} at {run.end:.2f}"


def may_be_fenced(causes: Causes, caller: str, node: str, time: float) -> bool:
    if not causes.history.find(caller, "daemon", "runs", time - 0.7, time):
        return False
    is_frozen = causes.history.find(caller, "fault", "freeze.*", since=time + 1, until=time - 1)
    is_requested = causes.history.find(node, "fault", "fencing.*", time - LAG, time)  # this needs no quorum
    # Nor does a node that fences itself, after a failed stop or because a request still stands.
    gives_up = caller == node and (
        causes.failures(node, ".*", "stop", time - LAG, time)
        or causes.history.find(node, "fault", "fencing.*", time - ECHO, time)
    )
    if is_frozen or (causes.lacks_quorum(caller, time) and not is_requested and not gives_up):
        return False
    # If a cut has left neither side a majority, the side that gains one first fences the other. If it heals while
    # corosync regroups, the new membership may lack any node, so the caller's corosync must have dropped this one.
    for cut in causes.history.find(".*", "fault", "network.*", time - causes.regroup, time):
        is_noticed = len(causes.nodes) > 2 and cut.begin + TOKEN < cut.end < time
        heals_early = cut.end < cut.begin + causes.regroup
        is_dropped = heals_early and causes.history.find(caller, "membership", f"loses {node}", cut.begin, time + LAG)
        if is_noticed and (is_dropped or causes.may_lack_quorum(node, cut.end, cut.end)):
            return True
    decided = time - LAG / 2 - (HEAD_START if len(causes.nodes) == 2 and node == "n1" else 0)
    for run in causes.history.find(node, "daemon", "runs", time, time):
        # A caller that was frozen ever since the node started has not met it.
        is_unknown = causes.history.find(caller, "fault", "freeze.*", since=time - LAG, until=run.begin)
        if causes.joined(run) < decided and not is_unknown:
            return member_may_be_fenced(causes, node, decided, time)
        if is_welcome(causes, caller, run, time):
            return False
    return absentee_may_be_fenced(causes, caller, node, time)


def member_may_be_fenced(causes: Causes, node: str, decided: float, time: float) -> bool:
    """A fencing is about one boot, so what happened before the last one is no cause."""
    find = causes.history.find
    boot = find(node, "machine", "boots", until=time)[-1].begin
    since = max(boot, causes.busy_since(decided))
    unfinished = [call for call in find(".*", "fence", f".* {node}", since, time - 0.01) if call.result != "done"]
    blows = causes.blows(node, boot if unfinished else since, time)
    # A fault that has healed is a cause only while something delays the reaction to it.
    blows = [blow for blow in blows if blow.subject != "fault" or unfinished or reacted(causes, blow) > decided]
    # A node that may start resources after a blow has been taken back.
    starts = [start.begin for start in find(node, what="start|migrate_from", since=boot, until=decided)]
    if starts and len(causes.nodes) > 2:
        blows = [blow for blow in blows if blow.end + LAG > starts[-1] or blow.begin + causes.regroup > starts[-1]]
    # Corosync notices no fault before its token has timed out, unless it is still regrouping after another one.
    cuts = [cut for cut in find(subject="fault", what="network.*") if cut.begin + TOKEN < min(time, cut.end)]
    blows = [
        blow
        for blow in blows
        if blow.subject != "fault"
        or blow.begin + TOKEN < time
        or any(cut.begin < blow.begin < cut.end + causes.regroup for cut in cuts)
    ]
    blows = [blow for blow in blows if not is_short_pause(causes, blow, time)]
    # A request stands until a fencing succeeds.
    has_failed = any(call.result == "fails" for call in find(".*", "fence", f".* {node}", boot, time - 0.01))
    return bool(
        any(blow.subject != "fault" or causes.is_cut_off(node, blow.begin, time) for blow in blows)
        or find(node, "fault", "fencing.*", boot if has_failed else max(boot, time - ECHO), time)
        or causes.failures(node, ".*", "stop", boot, time)
    )


def reacted(causes: Causes, fault: Span) -> float:
    """When the cluster has dealt with a fault at the latest. Each fencing or freeze until then delays that."""
    find, moment = causes.history.find, fault.end + causes.regroup + LAG
    delays = find(subject="fence", since=fault.begin) + find(subject="fault", what="freeze.*", since=fault.end + 0.1)
    for delay in sorted(delays, key=lambda delay: delay.begin):
        if delay.begin < moment:
            moment = max(moment, delay.end + (ECHO if delay.result == "fails" else causes.regroup + LAG))
    return moment


def is_short_pause(causes: Causes, blow: Span, time: float) -> bool:
    """If only its daemon is frozen, a node is lost when its heartbeats have been missing for long enough."""
    is_of_daemon = causes.history.find(blow.node, "daemon", "gets STOP", blow.begin, blow.begin + 1)
    return blow.what.startswith("freeze") and bool(is_of_daemon) and min(blow.end, time) - blow.begin < SILENCE


def is_welcome(causes: Causes, caller: str, run: Span, time: float) -> bool:
    """Has a daemon on a newly booted machine certainly joined the caller, although it has had no work yet?"""
    find = causes.history.find
    boot = find(run.node, "machine", "boots", until=time)[-1].begin
    first = find(run.node, "daemon", "runs", boot + 0.1, time)[0]
    have_met = bool(find(caller, "daemon", "runs", since=time, until=time - LAG)) and run.begin < time - LAG
    return (
        have_met
        and first.begin == run.begin
        and not find(subject="fault", what="(network|freeze|fencing).*", since=time - 2 * causes.regroup, until=time)
        and not find(subject="machine", what="off .*", since=time - 2 * causes.regroup, until=time)
        and not find(subject="corosync", what="gets KILL", since=time - causes.regroup, until=time)
        and not causes.failures(run.node, ".*", "stop", boot, time)
    )


def absentee_may_be_fenced(causes: Causes, caller: str, node: str, time: float) -> bool:
    """A node is safe once the caller has seen it fenced or shut down, until something new happens to it."""
    find = causes.history.find

    def caller_knows(since: float) -> bool:
        runs = find(caller, "daemon", "runs", since=time, until=since)
        return any(causes.joined(run) < since for run in runs) and not causes.is_cut_off(caller, since, time)

    safe = [causes.calm] if caller_knows(causes.calm) else []
    for call in find(subject="fence", what=f".* {node}", until=time):
        if call.result == "done" and call.end < time - 2:
            own = call.node == caller and find(caller, "daemon", "runs", since=time, until=call.begin)
            # A caller that is lost may not have told the others. They then call the device again.
            told = causes.undisturbed(call.node, call.begin, call.end + causes.regroup) and caller_knows(call.begin)
            if told or (own and len(causes.nodes) == 2):
                safe.append(call.begin)
    for run in find(node, "daemon", "runs", until=time):
        if run.result == "0" and causes.joined(run) < run.end < time and caller_knows(run.end):
            # In maintenance it leaves its services behind.
            if "true" in possible_values(causes, "maintenance", run.begin, run.end):
                safe = [moment for moment in safe if moment > run.end]
            elif not causes.blows(node, run.end - ECHO, run.end) and not causes.failures(
                node, ".*", "stop", run.begin, time
            ):
                safe.append(run.end)
    return bool(
        not safe
        or any(blow.begin >= max(safe) or blow.what == "runs" for blow in causes.blows(node, max(safe), time))
        or find(node, "fault", "fencing.*", time - LAG, time)
        or causes.failures(node, ".*", "stop", max(safe), time)
    )


def may_exit(causes: Causes, run: Span) -> bool:
    find = causes.history.find
    if run.result in ("101", "134", "139"):  # a panic, SIGABRT or SIGSEGV
        return False
    if not find(run.node, "corosync", "runs", since=run.end + 1, until=run.begin):
        return True
    if run.result == "100":  # it has heard that it was fenced, which is wrong if the device has rebooted it since
        boot = find(run.node, "machine", "boots", until=run.end)[-1].begin
        return any(call.begin > boot for call in find(".*", "fence", f".* {run.node}", until=run.end))
    if run.result == "1":  # it has found that the others went on without it
        return bool(find(run.node, "fault", "freeze.*", run.end - causes.regroup, run.end))
    signal = {"0": "TERM", "143": "TERM", "137": "KILL"}.get(run.result)
    return bool(signal and find(run.node, "daemon", f"gets {signal}", run.begin, run.end))
