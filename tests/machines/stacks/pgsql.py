"""PostgreSQL with synchronous replication and a floating address, under the agent ocf:heartbeat:pgsql."""

from stack import CLIENT, PATIENCE, Stack

ADDRESS = "192.0.2.100"
CONFIG = "/etc/postgresql/17/main"
DATA = "/var/lib/postgresql/17/main"
AS_POSTGRES = "cd /; runuser -u postgres --"
PSQL = f"/usr/lib/postgresql/17/bin/psql -XqAt 'host={ADDRESS} user=postgres connect_timeout=1'"


class PostgreSQL(Stack):
    name = "pgsql"
    nodes = ("alice", "bob")
    write = f'{PSQL} -c "insert into numbers values ($1)"'
    kill = f"kill -KILL $(head -1 {DATA}/postmaster.pid)"

    def prepare(self) -> None:
        site = self.site
        for node in self.nodes:
            site.run(node, f"echo manual >{CONFIG}/start.conf; pg_conftool set listen_addresses '*'")
            site.run(node, f"echo host all,replication all 192.0.2.0/24 trust >>{CONFIG}/pg_hba.conf")
        schema = "create role replicator login replication; create table numbers (number int)"
        site.run("alice", f"pg_ctlcluster 17 main start; {AS_POSTGRES} psql -c '{schema}'")
        self._copy_data("alice", "bob")
        site.run("alice", "pg_ctlcluster 17 main stop")

    def serving_node(self) -> str:
        return self.node_with(ADDRESS)

    def is_healthy(self) -> bool:
        # The agent only promotes a standby after it has given it this score.
        is_ready = "crm_mon -1A | grep 'master-db\\s*: 100\\b'"
        is_synchronous = f"{PSQL} -c 'select sync_state from pg_stat_replication' | grep -x sync"
        return self.succeeds("alice", f"{is_synchronous} && {is_ready}")

    def stored(self) -> set[str]:
        return set(self.site.machines("in", CLIENT, "bash", "-c", f"{PSQL} -c 'table numbers'").stdout.split())

    def before_return(self, node: str) -> None:
        # The agent's refusal to start must be recorded before the cleanup.
        self.site.wait_for(node, f"crm_mon -1 | grep -E '(Online: .*{node}|Node {node}: standby)'", PATIENCE)
        self.site.run(node, "crm_resource --wait")
        self._copy_data(ADDRESS, node)
        self.site.run(node, "rm /var/lib/postgresql/tmp/PGSQL.lock")
        self.site.run(node, f"crm_resource --cleanup --resource db --node {node}")

    def _copy_data(self, source: str, node: str) -> None:
        backup = f"pg_basebackup --host {source} --username replicator --checkpoint fast --no-sync --pgdata {DATA}.new"
        self.site.run(node, f"{AS_POSTGRES} {backup}; rm -r {DATA}; mv {DATA}.new {DATA}")


STACK = PostgreSQL
