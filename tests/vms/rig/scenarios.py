"""The scenarios, and what must hold after each of their steps."""

import time
from collections.abc import Callable
from dataclasses import dataclass
from itertools import pairwise

from common import Failure

from . import causes, database, setups  # noqa: F401, because `causes` only adds its steps
from .cluster import MANAGERS, PACEMAKER, PENGINED, Cluster, on_each
from .machine import Machine
from .steps import DRBD_HAS_BANNED, STEPS

DRBD_IS_WHOLE = f"grep -q 'cs:Connected .* ds:UpToDate/UpToDate' /proc/drbd && ! {DRBD_HAS_BANNED}"


@dataclass(frozen=True)
class Scenario:
    build: Callable[[Cluster], None]
    steps: str
    # Pacemaker doesn't offer or doesn't promise these.
    steps_of_pengined: str = ""
    # The managers under which the scenario can begin.
    managers: tuple[str, ...] = MANAGERS
    nodes: int = 2
    # Machines outside the cluster, such as a client or a storage server.
    other_machines: int = 0
    # How many machines write at the same time.
    writers: int = 1
    # This script succeeds on alice when the storage has its redundancy.
    health: str = "true"
    # This script prints all that the clients have written.
    records: str = "cat /srv/shared/records"
    from_snapshot: bool = True

    def step_names(self, manager: str) -> list[str]:
        return self.steps.split() + (self.steps_of_pengined.split() if manager == PENGINED else [])

    def set_up(self, cluster: Cluster) -> str:
        on_each(cluster.machines, Machine.on)
        self.build(cluster)
        self._settle(cluster)
        # A real node is set up long before it first loses its power.
        cluster.everywhere("sync")
        return ""

    def take(self, cluster: Cluster, step: str) -> str:
        """Take a step, wait until the cluster is whole again, and say what the clients have seen."""
        began = time.time()
        remark = STEPS[step](cluster)
        # What the clients suffer afterwards, when the service moves back, says nothing about this step.
        ended = time.time()
        victims, cluster.doomed = cluster.doomed, set()
        self._settle(cluster)
        if len(fenced := cluster.fenced(began)) > len(victims):
            raise Failure(f"too many fencings: {', '.join(fenced)}")
        remarks = [self._judge_writes(cluster, began, ended) if self.writers else None, remark]
        return ", ".join(filter(None, remarks))

    def _settle(self, cluster: Cluster) -> None:
        cluster.wait_for_nodes()
        cluster.wait_for(cluster.alice, self.health)
        cluster.wait_until_idle()
        now = time.time()
        cluster.wait(lambda: len({name for _, name in cluster.writes(now)}) >= self.writers, "a client can't write")

    def _judge_writes(self, cluster: Cluster, began: float, ended: float) -> str:
        if self.writers > 1:
            # The clients of a node that is lost or in standby have no claim to the service.
            downtime = min(cluster.downtime(began, ended, [node]) for node in cluster.nodes)
        else:
            downtime = cluster.downtime(began, ended, cluster.machines)
            # The service may move away and back.
            if sum(one != other for (_, one), (_, other) in pairwise(cluster.writes(began))) > 2:
                raise Failure("two nodes have written at the same time")
        return f"downtime {downtime:.1f} s, {cluster.verify_writes(self.records)} writes kept"


SCENARIOS = {
    "drbd-nfs": Scenario(
        setups.drbd_nfs, "cut-replication power-loss lone-primary-loss", other_machines=1, health=DRBD_IS_WHOLE
    ),
    "gfs2": Scenario(setups.gfs2, "power-loss split standby", "crashed-daemon", writers=2),
    "gfs2-lvm": Scenario(setups.gfs2_lvm, "power-loss", writers=2),
    "sbd": Scenario(setups.sbd, "lost-sbd-disk split reboot unit-order", from_snapshot=False),
    "sbd-diskless": Scenario(setups.sbd_diskless, "split frozen-daemon graceful-stop", "restart-daemon", nodes=3),
    "watchdog": Scenario(
        setups.watchdog, "frozen-daemon lost-quorum crashed-daemon graceful-stop", managers=(PENGINED,)
    ),
    "scsi": Scenario(setups.scsi, "split-with-reservations", other_machines=1),
    "scsi-forgotten": Scenario(setups.scsi, "forgotten-fencing", managers=(PENGINED,), other_machines=1),
    "blackout": Scenario(setups.without_services, "blackout blackout blackout", managers=(PENGINED,), writers=0),
    "postgresql": Scenario(
        database.set_up,
        "database-blackout primary-power-loss blackout-after-failover blackout-without-primary " * 2,
        managers=(PENGINED,),
        nodes=3,
        health=database.HAS_REDUNDANCY,
        records=database.RECORDS,
    ),
    "console": Scenario(Cluster.start, "console-login", managers=(PENGINED,), nodes=1, writers=0),
    "causes": Scenario(
        setups.alone,
        "denied-directory out-of-memory broken-disk",
        managers=(PENGINED,),
        nodes=1,
        writers=0,
        from_snapshot=False,
    ),
    "takeover-drbd": Scenario(
        setups.drbd_sbd,
        "adopt cut-replication lost-sbd-disk power-loss hand-back",
        managers=(PACEMAKER,),
        health=DRBD_IS_WHOLE,
    ),
    "takeover-gfs2": Scenario(
        setups.gfs2_as_shipped, "adopt split power-loss hand-back", managers=(PACEMAKER,), writers=2
    ),
    "takeover-diskless": Scenario(
        setups.sbd_diskless, "adopt split power-loss hand-back", managers=(PACEMAKER,), nodes=3
    ),
}
