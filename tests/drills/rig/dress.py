"""The names and numbers that the cluster sees. A drill says n1; the rig translates what passes between the two."""

import re
from dataclasses import dataclass

from .drill import Drill

NODE_NAME = "Cluster-Member{}.Interconnect.Example.ORG"
HOST_NAME = "Prod-Database-Rack17-Slot{}.Adelaide.Example.ORG"
CLUSTER_NAME = "Production-Databases_South-Australia"
ZONE = "Australia/Adelaide"  # 9:30 hours ahead of UTC, with daylight saving time
PLAIN_NAME = re.compile(r"(?<!/srv/)\bn(\d+)\b")  # the rig's own directories keep the plain names


def shorten(form: str, text: str) -> str:
    return re.sub(r"(\d+)".join(map(re.escape, form.split("{}"))), r"n\1", text)


@dataclass(frozen=True)
class Dress:
    is_plain: bool
    cluster_name: str
    zone: str | None

    @classmethod
    def of(cls, drill: Drill) -> "Dress":
        if drill.dress == "plain":
            return cls(True, drill.cluster_name or "drill", drill.zone)
        return cls(False, drill.cluster_name or CLUSTER_NAME, drill.zone or ZONE)

    def node_id(self, node: str) -> int:
        """The ids sort differently as text than as numbers. Those of 32 nodes fit into the 16 bits that knet has."""
        return int(node[1:]) if self.is_plain else 8111 + 1789 * int(node[1:])

    def host_name(self, machine: str) -> str:
        return machine if self.is_plain else PLAIN_NAME.sub(HOST_NAME.format(r"\1"), machine)

    def addresses(self, number: int) -> list[str]:
        """One address for each link of corosync. The links share a cable, so whatever cuts one cuts both."""
        return [f"192.0.2.{number}"] + ([] if self.is_plain else [f"198.51.100.{number}"])

    def put_on(self, text: str) -> str:
        """Translate a drill's command or configuration for the cluster."""
        if self.is_plain:
            return text
        text = re.sub(r"\bnode (\d+): (n\1)\b", lambda found: f"node {self.node_id(found[2])}: {found[2]}", text)
        return PLAIN_NAME.sub(NODE_NAME.format(r"\1"), text)

    def take_off(self, text: str) -> str:
        """Translate an answer for the drill. A host name or a name in the wrong case stays, so the drill notices."""
        return text if self.is_plain else shorten(NODE_NAME, text)

    def trace_line(self, line: str) -> str:
        """Translate a line of the trace, where a drill's own agent may have written its host name."""
        return line if self.is_plain else shorten(HOST_NAME, self.take_off(line))
