"""Debian's PostgreSQL on the machines of a drill, under the agent ocf:pengine:postgresql.

A client on each machine keeps inserting rows there, so that a primary that is cut off is still asked. It writes each
acknowledged row to /srv/acknowledged. The judge knows only that file and the rows of the last primary.
"""

import re
import time
from collections.abc import Callable
from itertools import pairwise
from pathlib import Path
from typing import NamedTuple

from . import RigError
from .cluster import Cluster
from .site import SHARED, shell
from .trace import record

VERSION = max((int(path.parts[4]) for path in Path("/usr/lib/postgresql").glob("*/bin/initdb")), default=17)
BIN = f"/usr/lib/postgresql/{VERSION}/bin"
DATA = f"/var/lib/postgresql/{VERSION}/main"
CONFIGURATION = f"/etc/postgresql/{VERSION}/main"
LOG = f"/var/log/postgresql/postgresql-{VERSION}-main.log"
NEEDS = [f"{BIN}/initdb", "pg_createcluster"]
NOT_UNDER_PACEMAKER = "the agent is part of pengined"
ADDRESS = "192.0.2.8"
AS_POSTGRES = "setpriv --reuid postgres --regid postgres --init-groups"
PSQL = f"{AS_POSTGRES} {BIN}/psql -XqAt -h /run/postgresql -v ON_ERROR_STOP=1"
# The data is in memory, which outlasts the machine's power, and can be filled up quickly.
DISK_MB = 500
MOUNTS = """mkdir -p /var/lib/etc/postgresql /var/lib/etc/pengine /var/lib/postgresql
mount --bind /var/lib/etc/postgresql /etc/postgresql; mount --bind /var/lib/etc/pengine /etc/pengine
mount --bind /srv/{disk} /var/lib/postgresql
install -d -o postgres -g postgres /run/postgresql /var/lib/postgresql /var/log/postgresql"""
SETTINGS = """ssl = off
shared_buffers = 16MB
min_wal_size = 2MB
max_wal_size = 32MB
wal_keep_size = 32MB
unix_socket_directories = '/run/postgresql'
"""
TABLES = "create table rows (id uuid); create table bulk (filler text)"
INSERT = (
    "insert into rows values (gen_random_uuid()) returning "
    "id, extract(epoch from clock_timestamp()), left(pg_walfile_name(pg_current_wal_lsn()), 8);"
)
# A sleep for bash that starts no process.
NAP = 'exec 9<> <(:); nap() { read -r -t "$1" -u 9 || :; }'
# It saves the processor the attempts on a standby. A primary has standby.signal, too.
CLIENT = f"""cd /
{NAP}
is_promoted() {{
    read -r text </run/pengine-postgresql/db/runtime.json
    [ "${{text#*'"term":{{'}}" != "$text" ]
}} 2>/dev/null
until [ -e /srv/no-clients ]; do
    if [ -S /run/postgresql/.s.PGSQL.5432 ] && {{ [ ! -e {DATA}/standby.signal ] || is_promoted; }}; then
        while nap 0.1 && [ ! -e /srv/no-clients ]; do echo "{INSERT}"; done | {PSQL} >>/srv/acknowledged 2>/dev/null
    fi
    nap 0.1
done"""


def config(count: int) -> str:
    """The nodes and their fence device."""
    nodes = [f"n{number}" for number in range(1, count + 1)]
    delay = ' pcmk_delay_base="n1:2s"' if count == 2 else ""
    lines = [f"node {node[1:]}: {node}" for node in nodes]
    return "\n".join([*lines, f'primitive power stonith:fence_drill params pcmk_host_list="{" ".join(nodes)}"{delay}'])


class Row(NamedTuple):
    id: str
    time: float  # when its statement ran, before the commit
    timeline: int


def second_primary(rows: list[Row]) -> str | None:
    """Finds a row that a primary has written and acknowledged after a later primary had begun to write."""
    newest = None
    for row in sorted(rows, key=lambda row: row.time):
        if newest and row.timeline < newest.timeline:
            return f"timeline {row.timeline} acknowledged a commit after timeline {newest.timeline} had"
        newest = row
    return None


class Database:
    def __init__(self, c: Cluster, settings: str = "", options: str = "") -> None:
        """Boots all machines, with a new installation on each."""
        self.c = c
        self._options = options
        (SHARED / "etc/pengine").mkdir()
        c.serve_ssh()
        c.write("site.conf", SETTINGS + settings)
        c.write("client.sh", CLIENT)
        c.write("acknowledged", "")
        for node in c.nodes:
            shell(f"mkdir /srv/disk{node[1:]}; mount -t tmpfs -o size={DISK_MB}m none /srv/disk{node[1:]}")
        self.boot(*c.nodes, with_client=False)
        for node in c.nodes:
            self.install(node)
        c.wait_online(*c.nodes)

    def install(self, node: str) -> None:
        """Replace all of PostgreSQL on a machine by a new installation."""
        self.c.run(node, "rm -rf /var/lib/postgresql/* /etc/postgresql/*")
        create = f"pg_createcluster {VERSION} main -- --no-sync --wal-segsize=1 >/dev/null"
        self.c.run(node, f"cd /; {create} && cp /srv/site.conf {CONFIGURATION}/conf.d")

    def create(self, origin: str = "n1", options: str = "") -> None:
        """The command of the guide. The clients begin afterwards."""
        self.c.run(origin, f"cd /; pg_ctlcluster {VERSION} main start")
        self.sql(origin, TABLES)
        self.c.run(origin, f"pengine postgresql create db {options}")
        self.start_clients(*self.c.nodes)
        self.await_writes()
        self.c.mark()

    def start_clients(self, *nodes: str) -> None:
        for node in nodes:
            self.c.launch(node, "client", "bash /srv/client.sh")

    def boot(self, *nodes: str, with_client: bool = True) -> None:
        self.switch_on(*nodes)
        for node in nodes:
            self.c.launch(node, "corosync", "corosync -f")
        for node in nodes:
            self.c.wait(self._has_corosync(node), f"corosync does not start on {node}")
        self.c.start_daemon(*nodes, options=self._options)
        if with_client:
            self.start_clients(*nodes)

    def _has_corosync(self, node: str) -> Callable[[], bool]:
        return lambda: not self.c.is_on(node) or "Nodes:" in self.c.ask(node, "corosync-quorumtool").output

    def switch_on(self, *nodes: str) -> None:
        """Boot machines without the cluster."""
        self.c.boot(*nodes, corosync=False)
        for node in nodes:
            status, output = self.c.attempt(node, MOUNTS.format(disk=f"disk{node[1:]}"))
            if status:
                raise RigError(f"{node} can't mount its disk: {output}")

    def sql(self, node: str, text: str) -> str:
        self.c.write("query.sql", text)
        return self.c.run(node, f"cd /; timeout 60 {PSQL} -f /srv/query.sql")

    def _ask(self, node: str, query: str) -> str | None:
        if not self.c.is_on(node):
            return None
        status, output = self.c.ask(node, f'cd /; timeout 5 {PSQL} -c "{query}"')
        return None if status else output

    def primaries(self) -> list[str]:
        return [node for node in self.c.nodes if self._ask(node, "select pg_is_in_recovery()") == "f"]

    def primary(self) -> str:
        found: list[str] = []

        def look() -> bool:
            found[:] = self.primaries()
            return len(found) == 1

        self.c.wait(look, "there is not exactly one primary", within=120)
        return found[0]

    def replicas(self) -> list[str]:
        primary = self.primary()
        return [node for node in self.c.nodes if node != primary]

    def is_redundant(self, *nodes: str) -> bool:
        """Whether these nodes, or all, are the primary and replicas that confirm its commits and could take over."""
        nodes = nodes or tuple(self.c.nodes)
        witness = next(filter(self.c.runs, nodes), None)
        scores = self.c.ask(witness, "attrd_updater --query --all --name master-db").output if witness else ""
        if not set(nodes) <= set(re.findall(r'host="(\S+)" value="\d+"', scores)):
            return False
        primaries = self.primaries()
        streaming = "select count(*) from pg_stat_replication where state = 'streaming' and sync_state = 'quorum'"
        return len(primaries) == 1 and self._ask(primaries[0], streaming) == str(len(nodes) - 1)

    def await_redundancy(self, *nodes: str) -> None:
        if not self.c.happens(lambda: self.is_redundant(*nodes), within=120):
            self.c.expect(False, f"the replicas don't all follow: {self.status()}")
        self.await_writes()

    def status(self) -> str:
        return self.c.attempt(next(filter(self.c.runs, self.c.nodes)), "pengine status").output

    def await_status(self, text: str) -> None:
        if not self.c.happens(lambda: text in " ".join(self.status().split()), within=60):
            self.c.expect(False, f"the status doesn't say '{text}': {self.status()}")

    def acknowledged(self) -> list[Row]:
        lines = (line.split("|") for line in (SHARED / "acknowledged").read_text().split("\n")[:-1])
        return [Row(words[0], float(words[1]), int(words[2], 16)) for words in lines]

    def is_writable(self, since: float) -> bool:
        return sum(row.time > since for row in self.acknowledged()[-10:]) >= 3

    def await_writes(self) -> None:
        now = time.time()
        if not self.c.happens(lambda: self.is_writable(now), within=120):
            self.c.expect(False, f"no commit is acknowledged: {self.status()}")

    def kill_server(self, node: str, signal: str = "KILL") -> None:
        record(f"{node} postgres gets {signal}")
        self.c.run(node, f"kill -{signal} $(head -n 1 {DATA}/postmaster.pid)")

    def fill_disk(self, node: str) -> None:
        record(f"{node} disk full")
        self.c.attempt(node, "cat /dev/zero >>/var/lib/postgresql/filler")

    def free_disk(self, node: str) -> None:
        self.c.run(node, "rm -f /var/lib/postgresql/filler")

    def write_wal(self, node: str, megabytes: int) -> None:
        """Write about so much WAL, which needs no room in a table."""
        self.sql(
            node,
            f"select pg_logical_emit_message(false, 'bulk', repeat('x', 1 << 20)) from generate_series(1, {megabytes})",
        )

    def block_replication(self, primary: str, is_blocked: bool = True) -> None:
        """Keep all other machines from the port of a server."""
        rule = "ipproto tcp sport 5432 blackhole"
        self.c.run(primary, f"ip rule {'add' if is_blocked else 'delete'} {rule}")

    def judge(self, when: str) -> None:
        """Each acknowledged row is there, and there have never been two servers that acknowledged commits."""
        self.await_writes()
        rows = self.acknowledged()
        primary = self.primary()
        self.c.run(primary, f"cd /; {PSQL} -c 'select id from rows' >/srv/rows")
        lost = {row.id for row in rows} - set((SHARED / "rows").read_text().split())
        self.c.expect(not lost, f"[lost] {len(lost)} of {len(rows)} acknowledged rows are lost {when}")
        if complaint := second_primary(rows):
            self.c.expect(False, f"[two primaries] {complaint}")
        gap = max(later.time - row.time for row, later in pairwise(rows))
        record(f"# all {len(rows)} rows are there {when}; the longest gap so far is {gap:.1f} s")
