"""A database under PAF gets our agent with one restart.

Situation: pgsqlms runs a database with the files that the guide of 0.1.3 has made, and clients write. One replica is
stopped at first.
Right result: the status asks for the adoption. It is refused until all replicas stream, and then copies no data and
loses no row. A failover works afterwards.
Rules: PG-3.
"""

from rig import postgresql
from rig.postgresql import ADDRESS, AS_POSTGRES, BIN, CONFIGURATION, DATA, TABLES, VERSION, Database, config

NEEDS = [*postgresql.NEEDS, "/usr/lib/ocf/resource.d/heartbeat/pgsqlms"]
NOT_UNDER_PACEMAKER = postgresql.NOT_UNDER_PACEMAKER
SECONDS = 110
CONFIG = config(3)
RESOURCES = f"""primitive db ocf:heartbeat:pgsqlms params bindir={BIN} pgdata={CONFIGURATION} datadir={DATA} \\
    pghost=/run/postgresql op monitor interval=5s role=Promoted op monitor interval=16s role=Unpromoted
clone dbs db meta promotable=true notify=true resource-stickiness=10
primitive db-address ocf:heartbeat:IPaddr2 params ip={ADDRESS} cidr_netmask=24
colocation address-with-primary inf: db-address dbs:Promoted
order promote-then-address Mandatory: dbs:promote db-address:start symmetrical=false
order demote-then-address Mandatory: dbs:demote db-address:stop symmetrical=false
op_defaults timeout=90s
"""
SETTINGS = f"""# The script 'prepare' of pengine replaces this file.
listen_addresses = '*'
primary_conninfo = 'host={ADDRESS} user=postgres application_name={{node}}'
wal_retrieve_retry_interval = 500ms
synchronous_standby_names = 'ANY 1 ("n1","n2","n3")'
wal_log_hints = on
"""
ACCESS = "host replication all samehost reject\nhost all,replication postgres 192.0.2.0/24 trust\n"
SCHEMA = """create schema paf;
create function paf.pg_last_wal_receive_lsn() returns pg_lsn return pg_catalog.pg_last_wal_receive_lsn();
alter role postgres in database postgres set search_path = paf, pg_catalog, public;"""
STREAMING = "select count(*) from pg_stat_replication where state = 'streaming'"


def follow_the_former_guide(c, database):
    c.write("access", ACCESS)
    for node in c.nodes:
        c.write("cluster.conf", SETTINGS.format(node=node))
        c.run(node, f"cp /srv/cluster.conf {CONFIGURATION}/conf.d; cat /srv/access >>{CONFIGURATION}/pg_hba.conf")
        c.run(node, "echo RESOURCE=db >/etc/pengine/postgresql")
        c.crash_daemon(node)
    c.run("n1", f"cd /; pg_ctlcluster {VERSION} main start")
    database.sql("n1", f"set synchronous_commit = local; {TABLES}; {SCHEMA}")
    for node in ("n2", "n3"):
        copy = f"{AS_POSTGRES} {BIN}/pg_basebackup --host 192.0.2.1 --checkpoint fast --pgdata {DATA}"
        c.run(node, f"cd /; rm -r {DATA}; {copy}; {AS_POSTGRES} touch {DATA}/standby.signal")
    c.write("paf.crm", RESOURCES)
    c.run("n1", f"cd /; pg_ctlcluster {VERSION} main stop; pengine node attribute set n1 master-db=1")
    c.run("n1", "pengine configure load update /srv/paf.crm --wait")
    database.start_clients(*c.nodes)
    database.await_writes()


def steps(c):
    database = Database(c)
    follow_the_former_guide(c, database)
    inodes = [c.run(node, f"stat --format=%i {DATA}") for node in c.nodes]
    database.await_status("no longer installed. Run 'pengine postgresql adopt db'")
    c.run("n1", "pengine node standby n3 --wait")
    status, output = c.attempt("n2", "pengine postgresql adopt db")
    c.expect(status and "n3 doesn't stream" in output, f"the adoption doesn't wait for n3: {output}")
    c.run("n1", "pengine node online n3 --wait")
    c.wait(lambda: database.sql("n1", STREAMING) == "2", "n3 doesn't stream again")

    c.run("n2", "pengine postgresql adopt db")
    database.await_redundancy()
    database.judge("after the adoption")
    database.await_status("no problems")
    c.expect([c.run(node, f"stat --format=%i {DATA}") for node in c.nodes] == inodes, "a node has got a copy")
    former = database.primary()
    c.expect(not database.sql(former, "select to_regnamespace('paf')"), "the schema paf is left")
    c.run(former, f"test ! -e {CONFIGURATION}/conf.d/cluster.conf -a ! -e /etc/pengine/postgresql")
    c.may_fence(former)
    c.power_off(former)
    database.judge("after a power loss")
