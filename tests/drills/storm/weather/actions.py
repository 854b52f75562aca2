"""What `pengine history --actions` lists after a storm, beside what the agents have written to the trace."""

import json
import math
import os
import subprocess
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path

from rig.dress import NODE_NAME, shorten

from .history import History, Span
from .plan import TIMEOUT
from .records import read

OPERATIONS = "start|stop|promote|demote|migrate_to|migrate_from|reload-agent|probe|(pre|post)-.*"
SLACK = 4  # seconds; the log has whole ones, and the time of the trace comes from its file
# What the log may say about a call that the trace has ended with a word.
RESULTS = {"done": {"done"}, "fails": {"failed"}, "finds-nothing": {"done", "failed"}}


@dataclass(frozen=True)
class Listed:
    node: str
    subject: str
    what: str
    time: float
    result: str


class Actions:
    def __init__(self, program: Path, folder: Path) -> None:
        self.truth = History(read(folder / "trace"))
        boot = (folder / "trace").stat().st_mtime - self.truth.now
        command = [os.fspath(program), "history", "--actions", "--output-as=json", os.fspath(folder)]
        output = shorten(NODE_NAME, subprocess.run(command, capture_output=True, text=True, check=True).stdout)
        self.listed: list[Listed] = []
        self.fencings: list[Listed] = []
        for entry in json.loads(output)["actions"]:
            if entry["event"] == "operation" and "interval_ms" not in entry:
                what = entry.get("notification", entry["operation"].replace("monitor", "probe"))
                subject = entry["resource"].partition(":")[0]
                self.listed.append(Listed(entry["node"], subject, what, entry["time"] - boot, entry["result"]))
            elif entry["event"] == "fencing":
                self.fencings.append(
                    Listed(entry["node"], "fence", entry["action"], entry["time"] - boot, entry["result"])
                )
        self.calls = self.truth.find("n.", "(?!fault|fence|machine).*", OPERATIONS)

    def has_died(self, node: str, since: float, until: float) -> bool:
        """Whether the machine or its daemon has ended in this time, or was gone already."""
        # A frozen daemon can report only when it goes on.
        until = max([until] + [span.end + 1 for span in self.truth.find(node, "fault", "freeze.*", since, until)])
        is_off = any(since <= span.begin <= until for span in self.truth.find(node, "machine", "off.*"))
        daemons = self.truth.find(node, "daemon", "runs")
        return is_off or not any(run.begin <= since and until <= run.end for run in daemons)

    def could_not_log(self, call: Span) -> bool:
        """Whether the node has died before its disk had room again."""
        faults = self.truth.find(call.node, "fault", "disk.*", call.begin, call.begin)
        return any(self.has_died(call.node, call.begin, fault.end + SLACK) for fault in faults)

    def was_out_of_reach(self, node: str, time: float) -> bool:
        """Whether a command may have missed a node that the cluster has then lost."""
        return bool(self.truth.find(".*", "fault", "network.*", time - SLACK, time + SLACK)) or bool(
            self.truth.find(node, "fault", "freeze.*", time - SLACK, time + SLACK)
        )

    def complaints(self) -> Iterator[str]:
        unused = list(self.listed)
        for call in self.calls:
            same = [one for one in unused if (one.node, one.subject, one.what) == (call.node, call.subject, call.what)]
            # A call may wait in the queue of its node, or for a frozen daemon.
            near = [one for one in same if -SLACK <= call.begin - one.time <= 2 * TIMEOUT]
            match = min(near, key=lambda one: (not self.fits(call, one), abs(call.begin - one.time)), default=None)
            if match is None:
                end = min(call.end, call.begin + TIMEOUT) + SLACK
                if not self.has_died(call.node, call.begin, end) and not self.could_not_log(call):
                    yield f"{call} is missing"
                continue
            unused.remove(match)
            if not self.fits(call, match):
                yield f"{call} ends with '{call.result}', but is listed as '{match.result}'"
        for one in unused:
            is_lost = self.has_died(one.node, one.time - SLACK, one.time + TIMEOUT)
            is_lost = is_lost or self.was_out_of_reach(one.node, one.time)
            if one.subject != "power" and one.result != "cancelled" and not (is_lost and one.result != "done"):
                yield f"'{one.node} {one.subject} {one.what}' at {one.time:.0f} is '{one.result}', but never ran"

        yield from self.complaints_about_fencing()

    def complaints_about_fencing(self) -> Iterator[str]:
        """One fencing may call a device several times, so only the successes are compared."""
        nodes = {span.node for span in self.truth.find("n.", "daemon", "runs")}
        strikes = [call for call in self.truth.find("n.", "fence", ".* (reboot|off) n.") if call.result == "done"]
        for call in strikes:
            listed = [one for one in self.fencings if one.node == call.what[-2:] and one.time <= call.begin + SLACK]
            # Only a coordinator ends a fencing, and the caller may have to wait for a new one.
            is_lost = self.has_died(call.node, call.begin, call.end + TIMEOUT)
            if not any(one.result == "done" or is_lost for one in listed):
                yield f"{call} is missing"
        for one in self.fencings:
            is_struck = any(call.what[-2:] == one.node and call.end >= one.time - SLACK for call in strikes)
            if one.result == "done" and not is_struck:
                yield f"the fencing of {one.node} at {one.time:.0f} is 'done', but no device has done it"
            others = nodes - {one.node}
            if one.result == "unknown" and not any(
                self.has_died(node, one.time, one.time + 4 * TIMEOUT) for node in others
            ):
                yield f"the fencing of {one.node} at {one.time:.0f} is 'unknown', but no other node has died"

    def fits(self, call: Span, listed: Listed) -> bool:
        end = call.end if call.end < math.inf and call.result != "killed" else call.begin + TIMEOUT
        if listed.result in ("unknown", "running"):
            return self.has_died(call.node, call.begin, end + SLACK) or self.could_not_log(call)
        return listed.result in RESULTS.get(call.result, {"timed_out", "cancelled", "failed"})
