"""What the faults of a storm may have done to the nodes. The judges look here for the cause of an action."""

import functools
import math
import re

from .history import History, Span
from .plan import TIMEOUT, TOKEN

ECHO = 25  # for so many seconds the cluster may act on something that is over, if nothing shows that it has caught up
LAG = 3  # from a decision to its action, on a busy machine
WORK = r"start|stop|promote|demote|migrate_\w+|reload-agent|probe|power .*"


class Causes:
    def __init__(self, history: History, config: str) -> None:
        self.history = history
        self.nodes = re.findall(r"^node \d+: (\S+)", config, re.MULTILINE)
        self.sticky = "resource-stickiness=1000" in config
        self.freezes = "no-quorum-policy=freeze" in config
        self.homes = dict(re.findall(r"^location \S+ (\S+) 100: (\S+)", config, re.MULTILINE))
        # Corosync adds 0.65 s to the token for each node after the second. Its consensus takes 1.2 tokens more.
        self.regroup = 2.2 * (TOKEN + 0.65 * (len(self.nodes) - 2)) + 2
        self.calm = min((span.begin for span in history.find(subject="storm")), default=history.now)
        self.has_no_rival = functools.cache(self._has_no_rival)

    def failures(self, node: str, service: str, action: str, since: float, until: float) -> list[Span]:
        """Actions that have failed, or may have timed out."""
        return [
            span
            for span in self.history.find(node, service, f"(?!runs|primary)(?:{action})", since, until)
            if span.subject not in ("fault", "fence")
            if span.result == "fails"
            or (span.result == "finds-nothing" and span.what != "probe")
            or min(span.end, self.history.now) - span.begin > TIMEOUT - 2
        ]

    def blows(self, node: str, since: float, until: float) -> list[Span]:
        """What can make the others lose this node."""
        find = self.history.find
        return [
            *find(node, "machine", "off by-drill", since, until),
            *find(node, "daemon|corosync", "gets KILL", since, until),
            *find(node, "fault", "(network|fencing).*", since, until),
            *(s for s in find(node, "fault", "freeze.*", since, until) if s.end - s.begin > TOKEN * 0.7),
            *(s for s in find(node, "daemon", "runs", since) if s.end <= until and s.result not in ("0", "off")),
        ]

    def away(self, node: str, since: float, until: float) -> bool:
        """May the node have been anything but an ordinary member at some time?"""
        runs = self.history.find(node, "daemon", "runs", since, until)
        steady = any((run.begin < since - ECHO or run.begin < self.calm) and run.end > until for run in runs)
        told_to_leave = any(self.history.find(node, "daemon", "gets TERM", run.begin, until) for run in runs)
        return not steady or told_to_leave or bool(self.blows(node, since - ECHO, until))

    def undisturbed(self, node: str, since: float, until: float) -> bool:
        """Did one daemon run all this time, without a blow? Unlike away(), this has no regard for the time before."""
        runs = self.history.find(node, "daemon", "runs", since=until, until=since)
        return bool(runs) and not self.blows(node, since, until)

    def joined(self, daemon: Span) -> float:
        """When this run of a daemon got its first work, which shows that a cluster has taken it in."""
        work = self.history.find(daemon.node, what="probe|start", since=daemon.begin, until=daemon.end)
        return min((span.begin for span in work if span.begin > daemon.begin), default=math.inf)

    def regrouped(self, time: float) -> float:
        """When corosync has a membership again after a change. Each further change meanwhile makes it begin anew."""
        spans = self.history.find(subject="corosync", what="runs") + self.history.find(what="(network|freeze).*")
        for moment in sorted(moment for span in spans for moment in (span.begin, span.end)):
            if time < moment < time + self.regroup:
                time = moment
        return time + 2 * self.regroup  # the first round may end without a node that was late

    def is_cut_off(self, node: str, since: float, until: float) -> bool:
        """May corosync have been without this node? It notices neither a fault nor its end at once."""
        faults = self.history.find(node, "fault", "(network|freeze).*", since - self.regroup, until)
        # While corosync regroups after a loss, even a short fault keeps a node out.
        losses = self.history.find(subject="machine", what="off .*", since=since - self.regroup, until=until)
        hits_regrouping = any(0 < fault.begin - loss.begin < self.regroup for fault in faults for loss in losses)
        return hits_regrouping or sum(min(fault.end, until) - fault.begin for fault in faults) > TOKEN / 2

    def may_lack_quorum(self, node: str, since: float, until: float) -> bool:
        def votes(voter: str, time: float) -> bool:
            runs = self.history.find(voter, "corosync", "runs", since=time + 1, until=time)
            has_met = any(min(self.regrouped(run.begin), self.joined(run)) <= time for run in runs)
            return has_met and not self.is_cut_off(voter, time, time)

        moments = [*range(math.ceil(since), int(until)), until]
        if len(self.nodes) == 2:  # one of two keeps quorum, once it has seen the other
            return all(self.joined(run) > since for run in self.history.find(node, "corosync", "runs", until, until))
        return any(
            not votes(node, time) or 2 * sum(votes(voter, time) for voter in self.nodes) < len(self.nodes)
            for time in moments
        )

    def lacks_quorum(self, node: str, time: float) -> bool:
        """Is the node certainly unable to act for a majority?"""
        find, since = self.history.find, time - self.regroup - LAG
        voters = {run.node for run in find(subject="corosync", what="runs", since=since, until=time)}
        is_cut_off = bool(find(node, "fault", "network.*", since=time, until=time - LAG))  # commands need corosync
        is_awake = not find(node, "fault", "freeze.*", since, time)
        return len(self.nodes) > 2 and is_awake and (is_cut_off or 2 * len(voters) < len(self.nodes))

    def can_confirm(self, node: str, since: float, until: float) -> bool:
        """Was the node certainly in a cluster with most daemons, which lived until their disks had room?"""
        find = self.history.find
        present = [
            run.node
            for run in find(subject="daemon", what="runs", since=until, until=since)
            if self.joined(run) < since and not self.is_cut_off(run.node, since, until)
            if all(full.end + LAG < run.end for full in find(run.node, "fault", "disk.*", since, until))
        ]
        return node in present and 2 * len(present) > len(self.nodes)

    def _has_no_rival(self, node: str, time: float) -> bool:
        """Between this node's last majority and its next one, could no other partition get a better configuration?"""
        find, second = self.history.find, int(time)
        before, after = range(second, int(self.calm), -1), range(second + 1, int(self.history.now))
        since = next((moment for moment in before if self.can_confirm(node, moment - 1, moment)), int(self.calm))
        until = next((moment for moment in after if self.can_confirm(node, moment, moment + 1)), after.stop)
        # One of two nodes confirms its changes only when it knows that the other one is down.
        is_known_down = any(call.result == "done" for call in find(".*", "fence", f".* {node}", since, until)) or any(
            run.result == "0" and run.end < until and self.can_confirm(node, run.end - 1, run.end - 1)
            for run in find(node, "daemon", "runs", since, until)
        )
        majority = 1 if len(self.nodes) == 2 and is_known_down else len(self.nodes) // 2 + 1
        has_won = len(self.nodes) == 2 and any(
            call.result == "done"
            and find(node, "daemon", "runs", since=max(time, call.end + 1), until=min(time, call.begin))
            for call in find(node, "fence", ".*", since, until)
        )
        for moment in range(since, until):
            running = {run.node for run in find(subject="daemon", what="runs", since=moment, until=moment + 1)}
            is_alone = node not in running or self.is_cut_off(node, moment, moment)
            is_alone |= len(self.nodes) > 2 and self.may_lack_quorum(node, moment, moment)
            apart = [other for other in running - {node} if is_alone or self.is_cut_off(other, moment, moment)]
            if len(apart) >= majority or (not has_won and any(self.is_changing(other, moment) for other in apart)):
                return False
        return not find(node, "fault", "disk.*", since, until)

    def is_changing(self, node: str, time: float) -> bool:
        """May this node be making a change?"""
        find = self.history.find
        programs = [span.what.split()[2] for span in find(node, "sets", until=time + 1)]
        return any(find(node, name, "runs", time, time + 1) and not find(node, name, "refused") for name in programs)

    def busy_since(self, time: float) -> float:
        """The last moment of rest before this time. By then the cluster had reacted to all that it could."""
        work = self.history.find(what=f"{WORK}|freeze.*|network.*", until=time)
        for span in reversed(work):
            if span.end + (self.regroup if span.subject in ("fault", "fence") else LAG) > time:
                time = span.begin
        return time - LAG
