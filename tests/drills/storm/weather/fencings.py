"""What `pengine explain NODE` says about the last fencing of each node, beside what the trace shows."""

import json
import os
import re
import subprocess
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from rig.dress import NODE_NAME, shorten

from .causes import ECHO, Causes
from .history import History, Span
from .records import read

SLACK = 4  # seconds; the answer has whole ones, and the time of the trace comes from its file


class Fencings:
    """Asks the support bundle of a storm. A drill under Pacemaker has none, so its logs and saved inputs are asked."""

    def __init__(self, program: Path, folder: Path) -> None:
        self.trace = read(folder / "trace")
        self.truth = History(self.trace)
        self.causes = Causes(self.truth, read(folder / "config.crm"))
        self.boot = (folder / "trace").stat().st_mtime - self.truth.now
        self.names = re.findall(r"^node \d+: (\S+)", (folder / "config.crm").read_text(), re.MULTILINE)
        source = next(folder.glob("n1/log/bundle.*"), folder)
        self.command = [os.fspath(program), "explain", "--output-as=json", "--xml-file", os.fspath(source)]
        self.reasons: list[str] = []

    def complaints(self) -> Iterator[str]:
        for name in self.names:
            output = subprocess.run([*self.command, name], capture_output=True, text=True, check=True).stdout
            node, told = shorten(NODE_NAME, name), json.loads(shorten(NODE_NAME, output)).get("last_fencings", [])
            strikes = [
                call for call in self.truth.find(".*", "fence", f".* (reboot|off) {node}") if call.result == "done"
            ]
            if strikes:
                yield from self.judge(node, strikes[-1], told)
            elif any(fencing["result"] == "done" for fencing in told):
                yield f"{node} was never fenced, but the answer says so"

    def judge(self, node: str, strike: Span, told: list[Any]) -> Iterator[str]:
        def is_it(fencing: Any) -> bool:  # noqa: ANN401
            if fencing["result"] == "done":
                return bool(strike.end - SLACK <= fencing["time"] - self.boot <= strike.end + ECHO)
            # The result is lost with its caller.
            is_lost = not self.causes.undisturbed(strike.node, strike.begin, strike.end + ECHO)
            return is_lost and abs(fencing["time"] - self.boot - strike.begin) <= ECHO

        fencing = next(filter(is_it, told), None)
        if fencing is None:
            # These machines have no journal, so nothing is left if the caller dies while its disk is full.
            full = self.truth.find(strike.node, "fault", "disk.*", strike.begin, strike.begin)
            if any(not self.causes.undisturbed(strike.node, strike.begin, fault.end) for fault in full):
                self.reasons.append("excused, because it was never recorded")
            else:
                yield f"{strike} is not told"
            return
        if fencing["result"] == "done" and fencing.get("caller") != strike.node:
            yield f"{strike} is ascribed to {fencing.get('caller')}"
        facts = [chain["fact"] for chain in fencing["chains"]]
        reasons = [fact.get("event") or fact.get("resource") or fact["kind"] for fact in facts]
        reasons += ["fencing_requested"] if "requester" in fencing else []
        reasons += [fencing["trigger"].get("resource", "lost")] if fencing["trigger"] else []
        self.reasons.append(" and ".join(sorted(set(reasons))))
        if not reasons or not all(self.is_true(reason, node, strike) for reason in reasons):
            yield f"{strike} was not for {reasons}"

    def is_true(self, reason: str, node: str, strike: Span) -> bool:
        find, until = self.truth.find, strike.begin
        # A node may boot again before the others have fenced it for its loss.
        works = [run for run in find(node, "daemon", "runs", until=until) if self.causes.joined(run) < until]
        since = works[-1].begin if works else 0
        match reason:
            case "fencing_requested":
                commands = re.findall(rf"^(\S+) # n\d\$ stonith_admin --\w+ {node}", self.trace, re.MULTILINE)
                return bool(find(node, "fault", "fencing.*", since, until)) or any(
                    since < float(at) < until for at in commands
                )
            case "manager_gone":
                ends = [run for run in find(node, "daemon", "runs", since, until) if run.end < until]
                return any(run.result != "off" for run in ends) or bool(find(node, "daemon", "gets STOP", since, until))
            case "lost":
                blows = [blow for blow in self.causes.blows(node, since, until) if not blow.what.startswith("fencing")]
                blows += find(node, "link", "cut", since, until)
                return bool(blows or find(strike.node, "membership", f"loses {node}", since, until))
            case "never_seen" | "left_with_resources":
                return not self.causes.undisturbed(node, until - ECHO, until)
            case service:
                return bool(self.causes.failures(node, service, "stop", since, until))
