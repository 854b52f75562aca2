"""PostgreSQL under our own agent, and the power cuts that it must bear. Each one drops what was not synced."""

import random
import re

from common import CHECKOUT

from .cluster import ENABLE, PATIENCE_S, Cluster, on_each
from .machine import Machine
from .steps import lose, step

PSQL = "runuser -u postgres -- /usr/lib/postgresql/17/bin/psql -XqAt"
RECORDS = f"cd /; {PSQL} -c 'select id from records'"
HAS_REDUNDANCY = "[ $(attrd_updater --query --all --name master-db | grep -c 'value=\"100') = 3 ]"
EXAMPLE = CHECKOUT / "docs/examples/postgresql.crm"


def slower_example() -> str:
    """The guide's database without its address. Each call of the agent costs seconds under emulation."""
    text = EXAMPLE.read_text().partition("primitive db-address")[0]
    text = text.replace("interval=2s", "interval=15s").replace("interval=1s", "interval=7s")
    return re.sub(r"timeout=\d\ds", "timeout=180s", text)


def set_up(cluster: Cluster) -> None:
    cluster.start()
    cluster.configure(f"primitive power stonith:fence_vms params pcmk_host_list=alice,bob,carol\n{slower_example()}")
    cluster.wait_until_idle()
    cluster.alice.run("pengine postgresql create db", 3 * PATIENCE_S)
    cluster.alice.run(f"cd /; {PSQL} -c 'create table records (id text)'")
    cluster.everywhere(f"systemctl start database-writer; {ENABLE} database-writer")


def primary(cluster: Cluster) -> Machine:
    cluster.wait_for_writes(cluster.nodes)
    return Machine(cluster.site, cluster.writes()[-1][1])


def cut_all(cluster: Cluster) -> None:
    """All machines lose their power at once, and boot together."""
    on_each(cluster.nodes, Machine.off)
    on_each(cluster.nodes, Machine.on)
    cluster.wait_for_writes(cluster.nodes)


@step
def database_blackout(cluster: Cluster) -> None:
    cluster.sleep(random.uniform(0, 5))
    cut_all(cluster)


@step
def primary_power_loss(cluster: Cluster) -> None:
    victim = primary(cluster)
    lose(cluster, victim, victim.off)


@step
def blackout_after_failover(cluster: Cluster) -> None:
    """The others lose their power right after their first commits. All boot, also the outdated former primary."""
    victim = primary(cluster)
    cluster.doomed.add(victim)
    victim.off()
    cluster.wait_for_writes(cluster.others(victim))
    cut_all(cluster)


@step
def blackout_without_primary(cluster: Cluster) -> None:
    """One replica lags. The primary stays off after the power cut, so only the other replica has the last commits."""
    leader = primary(cluster)
    replicas = cluster.others(leader)
    replicas[0].run("ip rule add ipproto tcp dport 5432 blackhole")
    cluster.sleep(3)
    cluster.wait_for_writes([leader])
    cluster.doomed.add(leader)
    on_each(cluster.nodes, Machine.off)
    on_each(replicas, Machine.on)
    cluster.wait_for_writes(replicas)
    cluster.verify_writes(RECORDS)
    leader.on()
