"""Measures the daemons of a cluster whose agent does next to nothing. The trace gets lines "# figure NAME VALUE"."""

import os
import time
from collections.abc import Callable
from contextlib import suppress
from pathlib import Path

from .cluster import Cluster
from .trace import record

AGENTS = {
    "Quick": """#!/bin/sh
state=/run/quick-$OCF_RESOURCE_INSTANCE
case $1 in
  start) : >$state ;;
  stop) rm -f $state ;;
  monitor) [ -e $state ] || exit 7 ;;
  meta-data) echo '<resource-agent name="Quick"><version>1.1</version><parameters/><actions/></resource-agent>' ;;
esac
"""
}


SERVICES_PER_REMOTE = 5


def is_of_remote(program: str) -> bool:
    return "remote" in program


def is_of_cluster_node(program: str) -> bool:
    return program.startswith(("pengined", "pacemaker")) and not is_of_remote(program)


def configuration(nodes: int, services: int) -> str:
    lines = [f"node {n}: n{n}" for n in range(1, nodes + 1)]
    lines += [f"primitive s{n} ocf:drill:Quick op monitor interval=60s timeout=120s" for n in range(services)]
    lines += ["property stonith-enabled=false stop-all-resources=true load-threshold=10000%"]
    return "\n".join([*lines, "rsc_defaults resource-stickiness=100", ""])


def configuration_with_remotes(remotes: int) -> str:
    """Three nodes, and five services for each remote node. Each is probed only on its own node, as large sites do."""
    names = [f"r{n}" for n in range(1, remotes + 1)]
    lines = [f"node {n}: n{n}" for n in range(1, 4)]
    lines += [f'primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3 {" ".join(names)}"']
    for name in names:
        lines += [f"primitive {name} ocf:pacemaker:remote op monitor interval=60s timeout=120s"]
        lines += [f"location {name}-hosts {name} rule 0: #kind eq cluster"]
        services = [f"{name}-s{n}" for n in range(SERVICES_PER_REMOTE)]
        lines += [f"primitive {service} ocf:drill:Quick op monitor interval=60s timeout=120s" for service in services]
        lines += [f"group {name}-all {' '.join(services)}"]
        lines += [f"location {name}-home {name}-all resource-discovery=exclusive 100: {name}"]
    lines += ["location power-hosts power rule 0: #kind eq cluster"]
    lines += ["property symmetric-cluster=false stop-all-resources=false load-threshold=10000%"]
    return "\n".join([*lines, "rsc_defaults resource-stickiness=100", "op_defaults timeout=120s", ""])


def usage(is_meant: Callable[[str], bool] = is_of_cluster_node, kind: str = "Pss") -> tuple[float, float]:
    """CPU seconds and megabytes of some daemons, with their helpers but without corosync and agents.

    `kind` is a line of smaps_rollup.
    """
    ticks = kilobytes = 0
    for process in Path("/proc").glob("[0-9]*"):
        with suppress(OSError, IndexError):  # it has ended meanwhile
            if is_meant((process / "exe").readlink().name):
                ticks += sum(map(int, (process / "stat").read_text().split()[13:15]))
                kilobytes += int((process / "smaps_rollup").read_text().split(f"{kind}:")[1].split()[0])
    return ticks / os.sysconf("SC_CLK_TCK"), kilobytes / 1024


def measure(c: Cluster, services: int) -> None:
    """Probe all services on all nodes, start them, and empty the last node."""

    def change(name: str, command: str, nodes: list[str]) -> None:
        def all_run() -> bool:
            return sum(int(c.attempt(node, "ls /run | grep -c ^quick-").output) for node in nodes) == services

        began = time.monotonic()
        c.run("n1", command)
        c.wait(all_run, "not all services run", within=200)
        record(f"# figure {name} {time.monotonic() - began:.1f}")
        c.run("n1", "crm_resource --wait")

    def are_probed() -> bool:
        c.watch(5)
        return c.attempt("n1", "cibadmin -Q | grep -c 'rc-code=.7.'").output == str(len(c.nodes) * services)

    c.start()
    c.wait(are_probed, "the probes don't end", within=150)
    change("start-seconds", "crm_attribute -n stop-all-resources -v false", c.nodes)
    change("standby-seconds", f"crm_attribute -N {c.nodes[-1]} -l forever -n standby -v on", c.nodes[:-1])
    seconds, megabytes = usage()
    record(f"# figure cpu-seconds {seconds:.2f}")
    record(f"# figure megabytes {megabytes:.0f}")


def measure_remotes(c: Cluster) -> None:
    """Connect all remote nodes and start their services. Then a host loses power."""

    def wait(name: str, condition: Callable[[], bool]) -> None:
        began = time.monotonic()
        c.wait(condition, f"{name} are not enough", within=400)
        record(f"# figure {name} {time.monotonic() - began:.1f}")

    def all_run() -> bool:
        runs = (c.file(remote, f"../quick-{remote}-s{SERVICES_PER_REMOTE - 1}").exists() for remote in c.remotes)
        return all(runs)

    def are_monitored(hosts: list[str]) -> bool:
        """The hosts have all connections, and the cluster has nothing left to do."""
        count = "ss -Htn state established dport = 3121 | wc -l"
        if sum(int(c.attempt(host, count).output) for host in hosts) < len(c.remotes):
            return False
        return c.attempt(hosts[0], "crm_resource --wait --timeout 100s").status == 0

    c.boot_remote(*c.remotes)
    c.boot(*c.nodes)
    c.watch(5)
    record(f"# figure idle-remote-megabytes {usage(is_of_remote)[1] / len(c.remotes):.2f}")
    c.start_daemon(*c.nodes)
    wait("start-seconds", all_run)
    c.wait(lambda: are_monitored(c.nodes), "the cluster does not come to rest", within=300)
    record(f"# figure remote-megabytes {usage(is_of_remote)[1] / len(c.remotes):.2f}")
    seconds, megabytes = usage()
    record(f"# figure cpu-seconds {seconds:.2f}")
    record(f"# figure megabytes {megabytes:.0f}")

    *hosts, lost = c.coordinator_first()
    c.may_fence(lost)
    c.power_off(lost)
    wait("lost-host-seconds", lambda: are_monitored(hosts))
    c.expect(all_run(), "a service has stopped")


def measure_remote_daemon(c: Cluster) -> None:
    """The memory of the only remote daemon, when it is connected and its services run."""
    c.start()
    c.wait(lambda: c.file("r1", f"../quick-r1-s{SERVICES_PER_REMOTE - 1}").exists(), "the services don't start")
    c.watch(5)
    for kind in ("Rss", "Pss", "Anonymous"):
        record(f"# figure {kind.lower()}-megabytes {usage(is_of_remote, kind)[1]:.2f}")
