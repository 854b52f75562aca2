"""A cluster under either manager, and what its clients have seen."""

import re
import time
from collections.abc import Callable, Sequence
from concurrent.futures import ThreadPoolExecutor
from itertools import pairwise

from common import Failure, wait

from .machine import Machine
from .site import NAMES, Site

# The managers are named after their units.
PACEMAKER, PENGINED = MANAGERS = ("pacemaker", "pengined")
# Reloading systemd takes long.
ENABLE = "systemctl enable --quiet --no-reload"
# Under emulation, a node can stall for seconds.
TOKEN_MS = 10_000
WATCHDOG_TIMEOUT_S = 30
RESTART_TIMEOUT_S = 25
PATIENCE_S = 400
# Each program that runs in a guest costs much processor time.
POLL_S = 8
# If the nodes fence each other, alice wins.
POWER_SWITCHES = """
primitive power-alice stonith:fence_vms params pcmk_host_list=alice pcmk_delay_base=20s
primitive power-bob stonith:fence_vms params pcmk_host_list=bob
"""


def on_each(machines: Sequence[Machine], action: Callable[[Machine], object]) -> None:
    with ThreadPoolExecutor() as pool:
        list(pool.map(action, machines))


class Cluster:
    def __init__(self, site: Site, machines: int, nodes: int) -> None:
        self.site = site
        self.alice, self.bob, self.carol = everyone = [Machine(site, name) for name in NAMES]
        self.machines, self.nodes = everyone[:machines], everyone[:nodes]
        # The current step expects that these go down. If another machine does, the step fails at once.
        self.doomed: set[Machine] = set()

    @property
    def manager(self) -> str:
        """It is kept in a file, for a later run that resumes."""
        return (self.site.folder / "manager").read_text()

    @manager.setter
    def manager(self, manager: str) -> None:
        (self.site.folder / "manager").write_text(manager)

    def everywhere(self, script: str) -> None:
        on_each(self.nodes, lambda node: node.run(script))

    def others(self, node: Machine) -> list[Machine]:
        return [other for other in self.nodes if other != node]

    def expect_machines_on(self) -> None:
        if lost := [machine.name for machine in self.machines if not machine.is_on() and machine not in self.doomed]:
            raise Failure(f"{' and '.join(lost)} went down")

    def wait(self, condition: Callable[[], object], complaint: str, pause: float = 0.5) -> None:
        def holds() -> object:
            self.expect_machines_on()
            return condition()

        wait(holds, complaint, PATIENCE_S, pause)

    def wait_for(self, machine: Machine, script: str) -> None:
        """Wait until a script succeeds."""
        self.wait(lambda: machine.holds(script), f"'{script}' keeps failing on {machine.name}", pause=POLL_S)

    def sleep(self, seconds: float) -> None:
        end = time.monotonic() + seconds
        self.wait(lambda: time.monotonic() > end, "the clock stands still")

    def start(self, quorum: str | None = None) -> None:
        if quorum is None:
            quorum = "two_node: 1" if len(self.nodes) == 2 else ""
        nodes = "".join(
            f"node {{\nname: {node.name}\nnodeid: {node.number}\nring0_addr: {node.address()}\n}}\n"
            for node in self.nodes
        )
        settings = (
            f"totem {{\nversion: 2\ncluster_name: web\ntoken: {TOKEN_MS}\n}}\nlogging {{\nto_syslog: yes\n}}\n"
            f"quorum {{\nprovider: corosync_votequorum\n{quorum}\n}}\nnodelist {{\n{nodes}}}"
        )
        self.everywhere(
            f"""
            echo '{settings}' >/etc/corosync/corosync.conf
            {"systemctl add-wants --no-reload pengined.service corosync.service" if self.manager == PENGINED else ""}
            {ENABLE} corosync {self.manager}
            systemctl daemon-reload
            systemctl start corosync {self.manager}
            """
        )
        self.wait_for_nodes()

    def wait_for_nodes(self) -> None:
        names = " ".join(node.name for node in self.nodes)
        self.wait_for(self.alice, f"crm_mon -1 | grep -q 'Online: . {names} '")

    def wait_until_idle(self) -> None:
        self.alice.run(f"crm_resource --wait --timeout {PATIENCE_S}s", PATIENCE_S + 60)

    def translate(self, commands: str) -> str:
        """The commands of the manual for this cluster's manager."""
        return commands.replace("pengine configure", "crm --force configure") if self.manager == PACEMAKER else commands

    def configure(self, text: str) -> None:
        self.alice.put("/root/change.crm", re.sub(r"(?m)^ +", "", text))
        self.alice.run(self.translate("pengine configure load update change.crm"))

    def mounter(self) -> Machine:
        """Wait until a node has mounted the clients' file system, and return that node."""
        found: list[Machine] = []

        def is_mounted() -> bool:
            found.extend(node for node in self.nodes if node.holds("grep -q ' /srv/shared ' /proc/mounts"))
            return bool(found)

        self.wait(is_mounted, "no node mounts the file system", pause=POLL_S)
        return found[0]

    def writes(self, since: float = 0) -> list[tuple[float, str]]:
        """The times of the acknowledged writes, and the machines that have made them."""
        return [(moment, record.partition("-")[0]) for moment, record in self.site.read("writes", since)]

    def wait_for_writes(self, machines: Sequence[Machine]) -> None:
        """Wait until one of these machines writes. Its first records may have been on their way before."""
        now, names = time.time(), [machine.name for machine in machines]
        complaint = f"no client writes on {' or '.join(names)}"
        self.wait(lambda: sum(name in names for _, name in self.writes(now)) >= 4, complaint)

    def downtime(self, since: float, until: float, machines: Sequence[Machine]) -> float:
        """The longest pause in the writes of these machines, of those that begin in this period."""
        names = [machine.name for machine in machines]
        moments = [since, *(moment for moment, name in self.writes(since) if name in names)]
        return max(later - earlier for earlier, later in pairwise(moments) if earlier < until)

    def fenced(self, since: float) -> list[str]:
        """The machines that `fence_vms` has switched off."""
        events = (re.fullmatch(r"\w+: fences (\w+)", text) for _, text in self.site.read("events", since))
        return [event[1] for event in events if event]

    def verify_writes(self, listing: str) -> int:
        """Check that a script on the last writer prints every acknowledged record, and return their number."""
        written = {record for _, record in self.site.read("writes")}
        status, found = Machine(self.site, self.writes()[-1][1]).attempt(listing)
        if status:
            raise Failure(f"the records can't be read: {found}")
        # A node that is lost may leave half a record.
        if lost := written - set(re.findall(r"[a-z]+-\d+", found)):
            raise Failure(f"{len(lost)} of {len(written)} acknowledged writes are lost")
        return len(written)

    def attributes(self, since: float = 0) -> list[tuple[str, str]]:
        """The attributes that the recorders have set, each after its lifetime or the word 'failed'."""
        return [(text.split()[0], text.split()[-1]) for _, text in self.site.read("attributes", since)]

    def verify_attributes(self) -> int:
        """Check that each node has every acknowledged attribute, and return their number."""
        expected = {name for lifetime, name in self.attributes() if lifetime == "forever"}
        for node in self.nodes:
            boots = [moment for moment, text in self.site.read("events") if text == f"{node.name}: power on"]
            names = (name for lifetime, name in self.attributes(boots[-1]) if lifetime == "reboot")
            expected |= {name for name in names if name.startswith(node.name)}
        for node in self.nodes:
            status, cib = node.attempt("/usr/sbin/cibadmin --query")
            if status:
                raise Failure(f"cibadmin fails on {node.name}: {cib}")
            if lost := sorted(name for name in expected if f'name="{name}"' not in cib):
                raise Failure(f"{node.name} lacks {len(lost)} of {len(expected)} acknowledged attributes: {lost[:5]}")
        return len(expected)
