"""The trace as spans of time."""

import math
import re
from collections import defaultdict
from dataclasses import dataclass


@dataclass
class Span:
    node: str
    subject: str  # a service, a program, "machine", "fence" or "fault"
    what: str  # an action or a fault; or "runs", or "primary"
    begin: float
    end: float = math.inf
    result: str = ""  # the last word of the line that ended it

    def __str__(self) -> str:
        return f"'{self.node} {self.subject} {self.what}' at {self.begin:.2f}"


class History:
    def __init__(self, trace: str) -> None:
        self.spans: list[Span] = []
        self.now = 0.0
        self._open: defaultdict[tuple[str, str], dict[str, Span]] = defaultdict(dict)
        for line in trace.rpartition("\n")[0].splitlines():
            time, *words = line.split()
            self.now = float(time)
            if words[0] != "#":
                self._read(words[0], words[1], words[2:])
        self._by_key: dict[tuple[str, str, str], list[Span]] = {}
        self._matches: dict[tuple[str, str, str], list[Span]] = {}  # by the patterns of find()
        for span in self.spans:
            self._by_key.setdefault((span.node, span.subject, span.what), []).append(span)

    def find(
        self, node: str = ".*", subject: str = ".*", what: str = ".*", since: float = 0, until: float = math.inf
    ) -> list[Span]:
        """The spans that match these patterns, and touch this time."""
        if (node, subject, what) not in self._matches:
            is_node, is_subject, is_what = (re.compile(pattern).fullmatch for pattern in (node, subject, what))
            self._matches[node, subject, what] = [
                span
                for key, spans in self._by_key.items()
                if is_what(key[2]) and is_subject(key[1]) and is_node(key[0])
                for span in spans
            ]
            self._matches[node, subject, what].sort(key=lambda span: span.begin)
        return [span for span in self._matches[node, subject, what] if span.end >= since and span.begin <= until]

    def places(self, subject: str, what: str = "runs") -> list[str]:
        """The nodes on which this is so now."""
        return sorted(span.node for span in self.find(subject=subject, what=what, since=math.inf))

    def _read(self, node: str, subject: str, words: list[str]) -> None:
        match words:
            case ["starts"]:
                self._begin(node, subject, "runs")
            case ["ends", status]:
                self._end(node, subject, "runs", status)
            case [*action, "begins"]:
                if subject not in ("fault", "fence"):  # the action before was killed, if it has not ended
                    self._end(node, subject, "(?!runs|primary).*", "killed")
                self._begin(node, subject, " ".join(action))
            case [*action, "done" | "fails" | "finds-nothing" as result]:
                self._end(node, subject, " ".join(action), result)
            case _:
                self.spans.append(Span(node, subject, " ".join(words), self.now, self.now))
        match words:
            case ["start" | "migrate_from", "begins"]:
                self._begin(node, subject, "runs")
            case ["promote", "begins"]:
                self._begin(node, subject, "primary")
            case ["demote", "done"]:
                self._end(node, subject, "primary", "done")
            case ["stop" | "migrate_to", "done"] | ["crashes"]:
                self._end(node, subject, "runs|primary", "done")
            case ["off", _] if subject == "machine":
                for host, other in list(self._open):
                    if host == node and other != "fault":
                        self._end(node, other, ".*", "off")

    def _begin(self, node: str, subject: str, what: str) -> None:
        if subject == "fence" or what not in self._open[node, subject]:
            self.spans.append(Span(node, subject, what, self.now))
            self._end(node, subject, what, "killed")
            self._open[node, subject][what] = self.spans[-1]

    def _end(self, node: str, subject: str, what: str, result: str) -> None:
        spans = self._open[node, subject]
        for key in list(spans):
            if re.fullmatch(what, key):
                span = spans.pop(key)
                span.end, span.result = self.now, result
