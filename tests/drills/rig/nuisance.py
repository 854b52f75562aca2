"""Nuisances that must not change the result of any drill. A seed chooses their nodes and their moments."""

import random
import time

from . import busy_site
from .cluster import Cluster, Result
from .drill import Drill
from .site import SHARED, shell
from .trace import record

STRIKES = ("crash", "sighup", "slow-sync")
VISITORS = 100
# With this library, the daemon's next sync after the file has appeared takes three seconds.
SLOW_SYNC = """
#define _GNU_SOURCE
#include <errno.h>
#include <string.h>
#include <sys/syscall.h>
#include <unistd.h>
static void stall(void) {
    if (!strcmp(program_invocation_short_name, "pengined") && !unlink("/run/drill/slow-sync")) sleep(3);
}
int fsync(int file) { stall(); return syscall(SYS_fsync, file); }
int fdatasync(int file) { stall(); return syscall(SYS_fdatasync, file); }
"""
# The tools that a drill runs are the same program, and SIGHUP ends them as it ends any command. Those of agents count.
HANG_UP = """for process in /proc/[0-9]*; do
    [ $process/exe -ef /srv/bin/pengined ] || continue
    if grep -qsE '^(pengine|exe)' $process/comm || grep -qs PENGINE_CALL= $process/environ; then
        kill -HUP ${process#/proc/} 2>/dev/null || true
    fi
done"""
# A daemon that is younger may not handle signals yet.
STARTUP_SECONDS = 3
FIRST_FEEDING_SECONDS = 6


class PesteredCluster(Cluster):
    """Each nuisance comes after a random time, or with a random operation, whichever is first.

    The cluster waits for a crashed daemon only while no other node is in trouble (NODE-52). So the crash comes at the
    latest before the drill causes such trouble.
    """

    def __init__(self, drill: Drill, seed: int) -> None:
        super().__init__(drill, pacemaker=False)
        self.struck: list[str] = []
        self._chance = random.Random(f"{seed} {drill.title}")
        self._due = {
            name: (self._chance.uniform(4, 4 + drill.seconds / 2), self._chance.randint(1, 8))
            for name in STRIKES
            if name not in drill.cannot_bear
        }
        self._online: set[str] = set()
        self._began: tuple[float, int] | None = None
        self._daemons: dict[str, tuple[str, float]] = {}  # the command of each, and when it was started
        self._is_busy = False
        self._is_restarting = False
        self._has_watchdog = bool(drill.watchdog)
        self._has_busy_site = busy_site.NAME not in drill.cannot_bear
        if self._has_busy_site:
            self.struck.append(busy_site.NAME)
            (SHARED / "visitors.py").write_text(busy_site.VISITORS.read_text())
        (SHARED / "slow-sync.c").write_text(SLOW_SYNC)
        shell("TMPDIR=/srv cc -shared -fPIC -o /srv/slow-sync.so /srv/slow-sync.c")

    def finish(self) -> None:
        """Bring on the nuisances that the drill was too short for."""
        if self._due:
            self._strike(*self._due)
            self.watch(3)

    def start_daemon(self, *nodes: str, options: str = "", variables: str = "", released: bool = False) -> None:
        if "LD_PRELOAD=" not in variables:
            variables += " LD_PRELOAD="
        if "slow-sync" in self._due:
            variables = variables.replace("LD_PRELOAD=", "LD_PRELOAD=/srv/slow-sync.so:")
        if self._has_busy_site and not released and "--metrics" not in options:
            options += " --metrics 9664"
        super().start_daemon(*nodes, options=options, variables=variables, released=released)
        if self._has_busy_site:
            self._invite_visitors(*nodes)

    def _invite_visitors(self, *nodes: str) -> None:
        """They stay until their machine goes off."""
        for node in set(nodes).intersection(self.nodes):
            if not self.file(node, "visitors").exists():
                self.file(node, "visitors").touch()
                count = -(-VISITORS // len(self.nodes))
                self._machines[node].shell(f"python3 -I /srv/visitors.py {count} >>/srv/visitors.log 2>&1 &")

    def launch(self, node: str, program: str, command: str) -> None:
        if program == "daemon" and "/srv/bin/pengined" in command:
            self._daemons[node] = (command, time.monotonic())
        elif program not in ("daemon", "corosync", "qdevice"):
            self._strike("crash")  # The command would lose its daemon.
        super().launch(node, program, command)

    def wait_online(self, *nodes: str) -> None:
        super().wait_online(*nodes)
        self._online.update(nodes)
        self._began = self._began or (time.monotonic(), self._operations())

    def settle(self) -> None:
        """A drill's first monitors wait for the probes of the busy site, which the trace doesn't show."""
        super().settle()
        self.wait(busy_site.is_at_rest, "the busy site does not come to rest", within=300)

    def may_fence(self, *nodes: str) -> None:
        self._before_trouble()
        super().may_fence(*nodes)

    def power_off(self, *nodes: str) -> None:
        self._before_trouble()
        super().power_off(*nodes)

    def cut_link(self, node: str) -> None:
        self._before_trouble()
        super().cut_link(node)

    def signal(self, node: str, signal: str, program: str = "daemon") -> None:
        self._before_trouble()
        super().signal(node, signal, program)

    def _before_trouble(self) -> None:
        self._strike("crash")
        self._due.pop("crash", None)

    def _run(self, node: str, command: str, within: float = 120) -> Result:
        was_busy, self._is_busy = self._is_busy, True
        try:
            return super()._run(node, command, within)
        finally:
            self._is_busy = was_busy

    def _operations(self) -> int:
        return sum(line.endswith(" begins") and " monitor " not in line for line in self._trace.lines)

    def _serve(self) -> None:
        super()._serve()
        # Another nuisance could delay the next daemon until its node is fenced.
        if self._began and self._due and not self._is_restarting:
            seconds, operations = time.monotonic() - self._began[0], self._operations() - self._began[1]
            self._strike(*(name for name, due in self._due.items() if seconds >= due[0] or operations >= due[1]))

    def _strike(self, *names: str) -> None:
        for name in names:
            started_by = time.monotonic() - (STARTUP_SECONDS if name == "sighup" else 0)
            nodes = [node for node, (_, at) in self._daemons.items() if at < started_by and self.runs(node)]
            nodes = sorted(self._online.intersection(nodes))
            if name not in self._due or not nodes or (name == "crash" and self._is_busy):
                continue
            del self._due[name]
            node = self._chance.choice(nodes)
            record(f"# the nuisance {name} strikes {node}")
            self.struck.append(name)
            if name == "crash":
                self._restart(node)
            elif name == "sighup":
                self._machines[node].shell(HANG_UP)
            else:
                self.file(node, "slow-sync").touch()

    def _restart(self, node: str) -> None:
        """Kill a daemon and start the next one, without a line that the drill could see."""
        command, _ = self._daemons[node]
        self._machines[node].shell("touch /run/drill/daemon.unseen; kill -KILL $(cat /run/drill/daemon.pid)")
        self._is_restarting = True
        self.wait_ended(node)
        self.watch(0.5)
        self._is_restarting = False
        self._daemons[node] = (command, time.monotonic())
        self._machines[node].shell(f"bash /srv/launch.sh daemon {self.dress.put_on(command)} &")
        self.wait(lambda: node in self.online(node), f"{node} does not return after the crash of its daemon")
        if self._has_watchdog:
            # The new daemon feeds it only after heartbeats, which a pause of corosync would hold up (STON-6).
            self.watch(FIRST_FEEDING_SECONDS)
