"""MariaDB with Galera and a floating address, under the agent ocf:heartbeat:galera."""

from stack import CLIENT, PATIENCE, Stack

ADDRESS = "192.0.2.100"
SETTINGS = """
[galera]
wsrep_on = ON
wsrep_provider = /usr/lib/galera/libgalera_smm.so
wsrep_cluster_address = gcomm://alice,bob,carol
wsrep_node_address = 192.0.2.{number}
binlog_format = ROW
bind-address = 0.0.0.0
# Small files keep the copies of the data short.
wsrep_provider_options = gcache.size=8M
innodb_log_file_size = 8M
skip-name-resolve
"""
SCHEMA = "create database shop; create table shop.numbers (number int primary key); grant all on shop.* to client"
SQL = "mariadb --no-defaults --skip-ssl --batch --skip-column-names --connect-timeout=1 --user=client"


class Galera(Stack):
    name = "galera"
    write = f'{SQL} --host={ADDRESS} -e "insert into shop.numbers values ($1)"'
    kill = "kill -KILL $(cat /run/mysqld/mysqld.pid)"

    def prepare(self) -> None:
        for number, node in enumerate(self.nodes, 1):
            self.site.write("galera.cnf", SETTINGS.format(number=number))
            self.site.run(node, "cp /shared/galera.cnf /etc/mysql/mariadb.conf.d/60-galera.cnf")
            self.site.run(node, "install -d -o mysql -g adm /var/log/mysql")

    def start(self) -> None:
        super().start()
        self.site.wait(self.is_healthy, "Galera doesn't bootstrap", PATIENCE)
        self.site.run("alice", f"mariadb -e 'create user client; {SCHEMA}'")

    def serving_node(self) -> str:
        return self.node_with(ADDRESS)

    def is_healthy(self) -> bool:
        is_synced = "mariadb -e 'show status' | grep -cP '^wsrep_(cluster_size\\t3|local_state\\t4)$' | grep -x 2"
        are_promoted = f"crm_mon -1 | grep 'Promoted: . {' '.join(self.nodes)} '"
        return self.succeeds("alice", are_promoted) and all(self.succeeds(node, is_synced) for node in self.nodes)

    def stored(self) -> set[str]:
        """The numbers that every node has."""
        query = "set wsrep_sync_wait = 1; select number from shop.numbers"
        answers = [self.site.machines("in", CLIENT, *SQL.split(), "--host", node, "-e", query) for node in self.nodes]
        return set.intersection(*(set(answer.stdout.split()) for answer in answers))


STACK = Galera
