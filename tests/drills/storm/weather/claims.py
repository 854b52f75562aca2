"""What `pengine history` says about a storm, beside what the trace shows."""

import os
import re
import subprocess
from collections.abc import Iterator
from datetime import UTC, datetime
from pathlib import Path

from rig.dress import NODE_NAME, shorten

from .history import History
from .plan import TIMEOUT
from .records import read

SLACK = 4  # seconds; the history has whole ones, and the time of the trace comes from its file
RECENT = 90  # an input may be saved so long after its cause, if the cluster had no coordinator meanwhile


class Claims:
    def __init__(self, program: Path, folder: Path) -> None:
        self.trace = read(folder / "trace")
        self.truth = History(self.trace)
        self.boot = (folder / "trace").stat().st_mtime - self.truth.now
        command = [os.fspath(program), "history", os.fspath(folder)]
        output = subprocess.run(command, capture_output=True, text=True, check=True, env={"TZ": "UTC"}).stdout
        self.lines = shorten(NODE_NAME, output).splitlines()
        self.count = 0

    def false_ones(self) -> Iterator[str]:
        for line in self.lines:
            if stamp := re.search(r"\d{4}-\d\d-\d\d \d\d:\d\d:\d\d", line):
                time = datetime.fromisoformat(stamp[0]).replace(tzinfo=UTC).timestamp() - self.boot
                for claim, holds in self.judge(line, time + SLACK):
                    self.count += 1
                    if not holds:
                        yield f"'{claim}' at {time:.0f} did not happen: {line.strip()}"

    def judge(self, line: str, until: float) -> Iterator[tuple[str, bool]]:
        def saw(node: str, subject: str, what: str = ".*", since: float = 0) -> bool:
            return bool(self.truth.find(node, subject, what, since, until))

        def ran(command: str) -> bool:
            return any(float(time) <= until for time in re.findall(rf"^(\S+) # n\d\$ {command}", self.trace, re.M))

        def ended(node: str) -> bool:
            return any(run.end <= until for run in self.truth.find(node, "daemon|corosync", "runs"))

        def was_away(node: str) -> bool:
            return ended(node) or saw(".*", "fault", "(network|freeze).*")

        for found in re.finditer(r"(n\d) (went into|is in|left) standby", line):
            value = "false" if found[2] == "left" else "true"
            yield found[0], saw(".*", "sets", f"standby:{found[1]} {value} .*")
        for found in re.finditer(r"(n\d) is shutting down", line):
            yield found[0], saw(found[1], "daemon|corosync", "gets TERM", until - RECENT)
        # `actions.py` judges the operations during which a node was lost.
        for found in re.finditer(r"(n\d) (is lost|was lost(?! during)|went offline)", line):
            yield found[0], was_away(found[1])
        for found in re.finditer(r"(n\d) was fenced", line):
            yield found[0], saw(".*", "fence", f".* {found[1]}")
        for found in re.finditer(r"an administrator has asked to fence (n\d)", line):
            yield found[0], saw(found[1], "fault", "fencing.*")
        for found in re.finditer(r"erased, as by a refresh|requested (cleanup|refresh)", line):
            yield found[0], ran("crm_resource --(?:cleanup|refresh)")
        for found in re.finditer(r"[Tt]he (\w+) of (\w+)(?::\d+)? (?:failed|timed out) on (n\d)", line):
            action = {"promotion": "promote", "demotion": "demote", "migration": "migrate_.*"}.get(found[1], found[1])
            calls = self.truth.find(found[3], found[2], f"{action}|probe", until=until)
            has_failed = any(call.result != "done" or call.end - call.begin > TIMEOUT - 2 for call in calls)
            yield found[0], has_failed or saw(found[3], "fault", "freeze.*") or found[2] == "power"
