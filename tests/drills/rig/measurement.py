"""Measures the daemons of a cluster whose agent does next to nothing. The trace gets lines "# figure NAME VALUE"."""

import os
import time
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


def configuration(nodes: int, services: int) -> str:
    lines = [f"node {n}: n{n}" for n in range(1, nodes + 1)]
    lines += [f"primitive s{n} ocf:drill:Quick op monitor interval=60s timeout=120s" for n in range(services)]
    lines += ["property stonith-enabled=false stop-all-resources=true load-threshold=10000%"]
    return "\n".join([*lines, "rsc_defaults resource-stickiness=100", ""])


def usage() -> tuple[float, float]:
    """CPU seconds and megabytes of all cluster daemons together, without corosync and agents."""
    ticks = kilobytes = 0
    for process in Path("/proc").glob("[0-9]*"):
        with suppress(OSError, IndexError):  # it has ended meanwhile
            if (process / "comm").read_text().startswith(("pengined", "pacemaker")):
                ticks += sum(map(int, (process / "stat").read_text().split()[13:15]))
                kilobytes += int((process / "smaps_rollup").read_text().split("Pss:")[1].split()[0])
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
