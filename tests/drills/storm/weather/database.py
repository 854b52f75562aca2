"""Storms on a replicated PostgreSQL with writing clients. Their judge knows only what was acknowledged."""

import random
import time
from collections.abc import Callable

from rig import RigError
from rig.cluster import Cluster
from rig.postgresql import DATA, NAP, PSQL, Database
from rig.trace import record

FIRST_SEED = 40000
# A fault that waits for one of these conditions strikes in the middle of that work. They start no process.
MOMENTS = {
    "an election": """read -r text <runtime.json; [[ $text = *'"claim":{'* || $text = *'"vote":"'* ]]""",
    "a rewind": "read -r text <repair.json; [[ $text = *Rewind* && repair.pid -nt /run/drill/armed ]]",
    "a copy": f"[ -d {DATA}.pengine-new ]",
}
# It stops the machine's server and agents at that moment, so that the rig's next look is early enough.
AMBUSH = """cd /run/pengine-postgresql/db || exit
{nap}
: >/run/drill/armed
until {moment}; do nap 0.01; done 2>/dev/null
nap {delay}
pkill -STOP -u postgres
: >/run/drill/ambushed"""


def make_drill(seed: int) -> str:
    count = (3, 2, 3, 5)[seed % 4]
    return f"""\"\"\"A storm on PostgreSQL with {count} nodes, seed {seed}.\"\"\"
import sys
sys.path.append({__file__.rsplit("/", 2)[0]!r})
from rig.postgresql import NEEDS, NOT_UNDER_PACEMAKER, config
from weather.database import Storm
NODES, TOKEN, SECONDS, CONFIG = {count}, 3, {40 + 10 * count}, config({count})
RESTS_EARLY = True
def steps(c):
    Storm(c, {seed}).play()
"""


class Storm:
    def __init__(self, c: Cluster, seed: int) -> None:
        self.c = c
        self.random = random.Random(seed)
        self.database = Database(c)
        self.later: list[tuple[float, Callable[[], object]]] = []
        self.down_since: dict[str, float] = {}

    def play(self) -> None:
        c = self.c
        self.database.create()
        c.may_fence(*c.nodes)
        faults = [self.power_loss, self.blackout, self.split, self.full_disk, self.freeze, self.crash, self.switch_over]
        faults += [self.lag, self.kill_daemon, self.during_election, self.during_rewind, self.during_copy]
        for fault in self.random.sample(faults, 4):
            # Most faults hit a database that serves. The others come in the middle of a reaction.
            if self.random.random() < 0.7:
                self.pass_time(20, until=lambda: self.database.is_writable(time.time() - 1))
            node = self.random.choice(self.database.primaries() * len(c.nodes) + c.nodes)
            record(f"# the fault {fault.__name__} strikes {node}")
            fault(node)
            self.pass_time(self.random.choice([0.3, 1, 3, 6]))
        record("# all faults heal")
        self.pass_time(60, until=lambda: not self.later and not self.down_since)
        is_whole = self.pass_time(150, until=lambda: not self.down_since and self.database.is_redundant())
        c.expect(is_whole, f"[redundancy] the database doesn't become whole: {self.database.status()}")
        self.database.judge("after the storm")

    # Faults

    def power_loss(self, node: str) -> None:
        self.c.power_off(node)

    def blackout(self, _node: str) -> None:
        self.c.power_off(*self.random.sample(self.c.nodes, len(self.c.nodes)))

    def split(self, node: str) -> None:
        others = [other for other in self.c.nodes if other != node]
        for lost in filter(self.c.is_on, [node, *self.random.sample(others, len(self.c.nodes) // 5)]):
            self.c.cut_link(lost)
            self.after(self.random.choice([1, 5, 9]), lost, self.c.mend_link)

    def full_disk(self, node: str) -> None:
        self.command(node, "cat /dev/zero >>/var/lib/postgresql/filler")
        self.write_tail(node)
        self.later.append((time.monotonic() + 10, lambda: self.free_disk(node)))

    def free_disk(self, node: str) -> None:
        # The disk outlasts the machine.
        self.c.launch_client(f"rm -f /srv/disk{node[1:]}/filler")

    def freeze(self, node: str) -> None:
        victim = self.random.choice(["-x postgres", f"--pidfile {DATA}/postmaster.pid", "-f 'postgres.*[w]al'"])
        self.command(node, f"pkill -STOP {victim}")
        self.after(self.random.choice([2, 9]), node, lambda node: self.command(node, "pkill -CONT -x postgres"))

    def crash(self, node: str) -> None:
        self.command(node, f"pkill -KILL {self.random.choice(['--oldest', '--newest'])} -x postgres")

    def switch_over(self, node: str) -> None:
        self.command(node, "timeout 10 pengine node standby " + node)
        self.later.append((time.monotonic() + 4, lambda: self.bring_online(node)))

    def bring_online(self, node: str) -> None:
        helper = self.random.choice(self.c.nodes)
        if not self.command(helper, "timeout 10 pengine node online " + node):
            self.later.append((time.monotonic() + 2, lambda: self.bring_online(node)))

    def lag(self, node: str) -> None:
        """One replica falls behind, and then the primary fails."""
        replica = self.random.choice([other for other in self.c.nodes if other != node])
        self.command(replica, "ip rule add ipproto tcp dport 5432 blackhole")
        self.after(5, replica, lambda node: self.command(node, "ip rule delete ipproto tcp dport 5432 blackhole"))
        self.pass_time(2)
        self.random.choice([self.power_loss, self.crash])(node)

    def kill_daemon(self, node: str) -> None:
        if self.c.runs(node):
            self.c.signal(node, "KILL")

    def during_election(self, node: str) -> None:
        primary, replicas = self.await_roles(node)
        self.ambush("an election", replicas, crashing=primary)

    def during_rewind(self, node: str) -> None:
        primary, _ = self.await_roles(node)
        rule = "ipproto tcp sport 5432 blackhole"
        self.command(primary, f"ip rule add {rule}")
        self.write_tail(primary)
        self.after(1, primary, lambda node: self.command(node, f"ip rule delete {rule}"))
        self.ambush("a rewind", [primary], crashing=primary)

    def during_copy(self, node: str) -> None:
        primary, replicas = self.await_roles(node)
        replica = self.random.choice(replicas)
        if self.c.runs(primary):
            self.c.launch(primary, f"copy{time.monotonic_ns()}", f"pengine postgresql copy db {replica}")
            self.ambush("a copy", [replica], victim=self.random.choice([primary, replica]))

    def await_roles(self, fallback: str) -> tuple[str, list[str]]:
        """The primary and the others. The work that an ambush waits for only begins in a database that is whole."""
        self.pass_time(40, until=lambda: not self.down_since and self.database.is_redundant())
        primary = next(iter(self.database.primaries()), fallback)
        return primary, [node for node in self.c.nodes if node != primary]

    def ambush(self, moment: str, nodes: list[str], crashing: str | None = None, victim: str | None = None) -> None:
        """Cut the power of a machine when some work is under way on one of these nodes."""
        c = self.c

        def caught() -> list[str]:
            return [node for node in nodes if c.is_on(node) and c.file(node, "ambushed").exists()]

        delay = 0.001 if moment == "an election" else self.random.choice([0.001, 0.1, 0.3])
        c.write("ambush.sh", AMBUSH.format(nap=NAP, moment=MOMENTS[moment], delay=delay))
        for node in filter(c.is_on, nodes):
            c.launch(node, f"ambush{time.monotonic_ns()}", "bash /srv/ambush.sh")
        if crashing:
            self.command(crashing, "pkill -KILL -x postgres")
        self.pass_time(25, until=caught)
        if found := caught():
            record(f"# the fault strikes during {moment}")
            c.power_off(victim or self.random.choice(found))
        for node in nodes:
            self.command(node, "pkill -f '[a]mbush.sh'; rm /run/drill/ambushed; pkill -CONT -u postgres")

    def write_tail(self, node: str) -> None:
        bulk = "set synchronous_commit = off; insert into bulk select repeat('x', 1000) from generate_series(1, 3000)"
        self.command(node, f'cd /; timeout 5 {PSQL} -c "{bulk}" -c "select pg_switch_wal()"')

    def command(self, node: str, text: str) -> bool:
        try:
            return self.c.attempt(node, text).status == 0
        except RigError:  # the machine is off
            return False

    # The operator, who only starts again what has ended

    def after(self, seconds: float, node: str, work: Callable[[str], object]) -> None:
        self.later.append((time.monotonic() + seconds, lambda: self.c.is_on(node) and work(node)))

    def pass_time(self, seconds: float, until: Callable[[], object] = lambda: False) -> bool:
        end = time.monotonic() + seconds
        while (now := time.monotonic()) < end:
            self.c.watch(0.1)
            due = [work for at, work in self.later if at <= now]
            self.later = [job for job in self.later if job[0] > now]
            for work in due:
                work()
            for node in self.c.nodes:
                self.revive(node)
            if until():
                return True
        return False

    def revive(self, node: str) -> None:
        c = self.c
        if c.runs(node):
            self.down_since.pop(node, None)
        elif time.monotonic() > self.down_since.setdefault(node, time.monotonic()) + self.random.uniform(1, 8):
            if c.seen(f"{node} (?P<part>daemon ends .*|machine boots)")[-1:] == ["daemon ends 100"] and c.is_on(node):
                c.power_off(node)  # it has heard that it was fenced
            try:
                if c.is_on(node):
                    c.start_daemon(node)
                else:
                    self.database.boot(node)
            except RigError:
                record(f"# {node} is fenced while it boots")
            self.down_since[node] = time.monotonic()
