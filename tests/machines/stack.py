"""A real service under a writing client, and the faults that it goes through."""

import os
import time
from abc import ABC, abstractmethod
from dataclasses import dataclass
from itertools import pairwise

from common import CHECKOUT
from site_of_machines import Site

CLIENT = "client"
# It notes the number and the time of each write that was acknowledged.
LOOP = """
number=0
while sleep 0.2; do
  number=$((number + 1))
  timeout 3 bash /shared/write $number >/dev/null 2>&1 && echo "$number $(date +%s.%N)" >>/shared/acknowledged
done
"""
# How long a stack may take to recover, in seconds.
PATIENCE = 400


@dataclass(frozen=True)
class Result:
    """What the client saw during one fault."""

    fault: str
    downtime_s: float
    lost_writes: int


class Stack(ABC):
    """The machines get the addresses 192.0.2.1 and up, in the order of `nodes`. The client comes last."""

    name: str
    nodes: tuple[str, ...] = ("alice", "bob", "carol")
    # A script that stores the number in $1, and succeeds only if the service has acknowledged that.
    write: str
    # A command that kills the service's process.
    kill: str

    def __init__(self, site: Site, is_pacemaker: bool) -> None:
        self.site = site
        self.is_pacemaker = is_pacemaker
        self._fenced = 0

    @abstractmethod
    def prepare(self) -> None:
        """Set the service up on the machines, before a cluster runs."""

    @abstractmethod
    def serving_node(self) -> str:
        """The node that the client depends on."""

    @abstractmethod
    def is_healthy(self) -> bool:
        """Whether the service runs with all its replicas."""

    @abstractmethod
    def stored(self) -> set[str]:
        """The numbers that the service has."""

    def start(self) -> None:
        """Start the cluster with the manual's example."""
        self.start_cluster(self.nodes, self.name)

    def before_return(self, node: str) -> None:  # noqa: B027
        """Do what the agent's manual asks of an administrator before a node runs the service again."""

    def succeeds(self, machine: str, command: str) -> bool:
        return not self.site.attempt(machine, command).returncode

    def node_with(self, address: str) -> str:
        """The node that has this floating address."""
        nodes = [node for node in self.nodes if self.succeeds(node, f"ip address show to {address} | grep .")]
        self.site.expect(len(nodes) == 1, f"{address} is on these nodes: {nodes}")
        return nodes[0]

    def start_cluster(self, nodes: tuple[str, ...], example: str, cluster: str = "cluster") -> None:
        site, first = self.site, nodes[0]
        members = " ".join(f"{name}=192.0.2.{self.nodes.index(name) + 1}" for name in nodes)
        site.run(first, f"pengine cluster init --name {cluster} {members}; pengine cluster propagate")
        for name in nodes:
            site.run(name, "systemctl restart corosync; systemctl enable corosync; systemctl enable --now pacemaker")
        site.wait_for(first, f"crm_mon -1 | grep 'Online: . {' '.join(nodes)} '")
        fencing = f"primitive power stonith:fence_note params pcmk_host_list={','.join(nodes)}\n"
        site.write("cluster.crm", (CHECKOUT / f"docs/examples/{example}.crm").read_text() + fencing)
        site.run(first, "cibadmin -Q >/tmp/cib.xml; pengine configure -x /tmp/cib.xml load update /shared/cluster.crm")
        site.run(first, "cibadmin --replace --scope configuration --xml-file /tmp/cib.xml")

    def run(self) -> list[Result]:
        """Build the stack, and take it through all faults."""
        site, names = self.site, (*self.nodes, CLIENT)
        site.boot(*self.nodes)
        site.boot(CLIENT, packages=None)
        hosts = "".join(f"192.0.2.{number} {name}\n" for number, name in enumerate(names, 1))
        site.write("hosts", f"127.0.0.1 localhost\n{hosts}")
        for name in names:
            site.run(name, "cp /shared/hosts /etc/hosts")
        for name in () if self.is_pacemaker else self.nodes:
            site.run(name, "apt-get install --yes --no-install-recommends /shared/new/compat/*.deb >/dev/null")
        self.prepare()
        self.start()
        site.write("write", self.write)
        site.write("loop", LOOP)
        site.write("acknowledged", "")
        self._wait_until_healthy()
        site.run(CLIENT, "systemd-run --property IgnoreSIGPIPE=no bash /shared/loop")
        self._wait_for_writes()
        return [self._suffer(fault) for fault in ("standby", "killed process", "power loss", "reboot")]

    def _suffer(self, fault: str) -> Result:
        site, node = self.site, self.serving_node()
        first = len(self._writes()) - 1
        print(f"=== {time.strftime('%T')} {fault} on {node}", flush=True)
        if fault == "standby":
            site.run(node, f"crm_standby --node {node} --update on; sleep 2; crm_resource --wait")
        elif fault == "killed process":
            site.run(node, self.kill)
        else:
            site.machines("kill" if fault == "power loss" else "off", node)
        self._wait_for_writes()
        if fault == "power loss":
            site.wait(lambda: node in site.fenced()[self._fenced :], f"{node} is not fenced", PATIENCE)
            self._fenced = len(site.fenced())
        site.machines("up", node)
        self.before_return(node)
        if fault == "standby":
            site.run(node, f"crm_standby --node {node} --delete")
        self._wait_until_healthy()
        self._wait_for_writes()
        writes = self._writes()
        lost = {number for number, _ in writes} - self.stored()
        downtime_s = max(later - earlier for (_, earlier), (_, later) in pairwise(writes[first:]))
        result = Result(fault, downtime_s, len(lost))
        print(f"=== {result}, load {os.getloadavg()[0]:.1f}", flush=True)
        return result

    def _writes(self) -> list[tuple[str, float]]:
        lines = (self.site.shared / "acknowledged").read_text().split("\n")[:-1]
        return [(number, float(moment)) for number, moment in map(str.split, lines)]

    def _wait_for_writes(self) -> None:
        """Wait for ten writes. None of them may have begun before this call."""
        time.sleep(3)
        before = len(self._writes())
        self.site.wait(lambda: len(self._writes()) >= before + 10, "the client can't write", PATIENCE)

    def _wait_until_healthy(self) -> None:
        def is_healthy() -> bool:
            # The fence agent only notes its target, so a running node is reset here.
            for node in self.site.fenced()[self._fenced :]:
                print(f"=== {time.strftime('%T')} {node} was fenced while it was running", flush=True)
                self._fenced += 1
                self.site.machines("kill", node)
                self.site.machines("up", node)
                self.before_return(node)
            time.sleep(1)
            return self.is_healthy()

        self.site.wait(is_healthy, "the stack doesn't become healthy", PATIENCE)
