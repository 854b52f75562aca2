"""The records of a storm, as `--keep` has kept them, and all judges together."""

from pathlib import Path
from xml.etree import ElementTree

from rig.dress import NODE_NAME, shorten

from . import outcome
from .causes import Causes
from .changes import lost_changes
from .conduct import misconduct
from .history import History
from .nodes import needless_losses
from .stops import needless_stops

RECOVERED = " all storm forgotten"


def read(file: Path) -> str:
    return shorten(NODE_NAME, file.read_text())


def judge_past(causes: Causes) -> list[str]:
    return [*needless_losses(causes), *needless_stops(causes), *misconduct(causes)]


def judge_again(folder: Path) -> list[str]:
    trace = read(folder / "trace")
    causes = Causes(History(trace), read(folder / "config.crm"))
    if RECOVERED not in trace:
        return ["[unrest] the storm ended before the cluster had recovered", *judge_past(causes)]
    return [*judge_past(causes), *Recovery(folder).judge_end(), *outcome.leftovers(causes)]


class Recovery:
    """What the judge saw when it said that the cluster had recovered."""

    def __init__(self, folder: Path) -> None:
        self.lines = read(folder / "trace").partition(RECOVERED)[0].splitlines()[:-1]
        self.config = read(folder / "config.crm")
        self.truth = self.causes()
        self.find, self.nodes, self.end = self.truth.history.find, self.truth.nodes, self.truth.history.now
        self.cibs = {node: ElementTree.XML(read(folder / node / "cibadmin.log")) for node in self.nodes}
        self.statuses = {node: ElementTree.XML(read(folder / node / "crm_mon.log")) for node in self.nodes}

    def causes(self) -> Causes:
        return Causes(History("\n".join([*self.lines, ""])), self.config)

    def judge_end(self) -> list[str]:
        causes, cib = self.causes(), self.cibs["n1"]
        return [
            *lost_changes(causes, cib),
            *outcome.unrest(causes),
            *outcome.wrong_places(causes, cib),
            *outcome.neglect(causes, cib),
            *outcome.wrong_status(causes, self.statuses),
            *outcome.differences(self.cibs),
        ]
