"""A replicated PostgreSQL loses no acknowledged row.

Situation: pgsqlms manages a primary and two standbys, and a client inserts rows. Each commit waits for one standby.
1. One standby lags. PostgreSQL crashes on the primary. Just before its new promotion the other standby loses power,
   which is also the coordinator.
2. When all are back, the standby with the best score lags, and the primary loses power.
Right result: each time the client can write again, and each acknowledged row is there.
Rules: ATTR-1 (private attributes outlast the coordinator), NODE-1 (a promotion waits for the fencing).
"""

from glob import glob

BIN = max(glob("/usr/lib/postgresql/*/bin"), default="/usr/lib/postgresql/VERSION/bin")
PGSQLMS = "/usr/lib/ocf/resource.d/heartbeat/pgsqlms"
DATA = "/var/lib/database/data"
ADDRESS = "192.0.2.8"

NEEDS = [f"{BIN}/initdb", PGSQLMS]
SECONDS = 150
CONFIG = f"""
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive db ocf:drill:Postgres params bindir={BIN} pgdata={DATA} pghost=/tmp \\
    op monitor interval=5s role=Promoted op monitor interval=15s role=Unpromoted
clone dbs db meta promotable=true notify=true
location not-installed dbs resource-discovery=never rule -inf: defined #uname
primitive address ocf:heartbeat:IPaddr2 params ip={ADDRESS} cidr_netmask=24
colocation address-with-primary inf: address dbs:Promoted
order promote-then-address Mandatory: dbs:promote address:start symmetrical=false
order demote-then-address Mandatory: dbs:demote address:stop symmetrical=false
rsc_defaults migration-threshold=5 resource-stickiness=10
op_defaults timeout=90s
"""
# pgsqlms, with its roles in the trace.
AGENTS = {
    "Postgres": f"""#!/bin/sh
trace=/usr/lib/ocf/resource.d/drill/Trace
case $1 in
promote) $trace promote; exec {PGSQLMS} promote ;;
start | stop | demote) {PGSQLMS} "$1" && $trace "$1" ;;
*) exec {PGSQLMS} "$1" ;;
esac
"""
}
SETTINGS = """
listen_addresses = '*'
unix_socket_directories = '/tmp'
shared_buffers = 16MB
fsync = off  # the machines of a drill lose no unsynced writes
wal_keep_size = 64MB
hot_standby_feedback = on
synchronous_standby_names = 'ANY 1 (*)'
wal_receiver_timeout = 10s
wal_retrieve_retry_interval = 1s
logging_collector = on
log_directory = '/var/log/database'
hba_file = '/var/lib/database/hba.conf'
include '/var/lib/database/own.conf'
"""
AS_POSTGRES = f"cd /; setpriv --reuid postgres --regid postgres --init-groups {BIN}"
PSQL = f"{BIN}/psql -XqAt 'host={ADDRESS} user=postgres connect_timeout=2 tcp_user_timeout=2000 keepalives_idle=1'"
INSERTS = "while sleep 0.1; do echo 'insert into rows values (gen_random_uuid()) returning id;'; done"


def install(c, primary, standbys):
    for node in c.nodes:
        source = f"host={ADDRESS} user=postgres application_name={node} connect_timeout=2"
        c.write("own.conf", f"cluster_name = '{node}'\nprimary_conninfo = '{source}'\n")
        own = "".join(f"host replication all {address}/32 reject\n" for address in (ADDRESS, f"192.0.2.{node[1]}"))
        c.write("hba.conf", f"local all all trust\n{own}host all,replication all 192.0.2.0/24 trust\n")
        c.run(node, "install -d -o postgres /var/lib/database /var/log/database")
        c.run(node, "cp /srv/own.conf /srv/hba.conf /var/lib/database")
    c.write("settings.conf", SETTINGS)
    c.run(primary, f"{AS_POSTGRES}/initdb --no-sync --wal-segsize=1 {DATA}")
    c.run(primary, f"echo 'create table rows (id uuid)' | ({AS_POSTGRES}/postgres --single -D {DATA} postgres)")
    c.run(primary, f"cat /srv/settings.conf >>{DATA}/postgresql.conf")
    for node in standbys:
        c.run(primary, f"cp -a {DATA} /srv/{node}/lib/database")
        c.run(node, f"install -o postgres /dev/null {DATA}/standby.signal")


def steps(c):
    def ask(query):
        result = c.attempt(next(filter(c.is_on, c.nodes)), f'{PSQL} -c "{query}"')
        return [] if result.status else result.output.split()

    def acknowledged():
        return c.read("acknowledged").split("\n")[:-1]

    def wait_for_writes(complaint):
        before = len(acknowledged())
        c.wait(lambda: len(acknowledged()) > before + 30, complaint, within=120)

    def wait_for_standbys():
        streaming = "select count(*) from pg_stat_replication where state = 'streaming'"
        c.wait(lambda: c.watch(1) or ask(streaming) == ["2"], "not both standbys replicate", within=120)
        c.wait(lambda: c.watch(1) or min(map(score, c.nodes)) > 1, "not all nodes get a score")
        wait_for_writes("the client can't write")

    def score(node):
        query = f"crm_attribute --node {node} --name master-db --lifetime forever --query --quiet --default 0"
        return int(c.run(node, query))

    def lag(node):
        c.run(node, f"ip route add unreachable {ADDRESS}")
        wait_for_writes("the client can't write while one standby lags")

    def judge(lagging):
        c.wait(lambda: c.watch(1) or is_serving(), "there is no primary again", within=120)
        c.run(lagging, f"ip route delete unreachable {ADDRESS}")
        c.happens(lambda: ask("select 1"), within=20)
        promised = set(acknowledged())
        lost = promised - set(ask("select id from rows"))
        c.expect(not lost, f"{len(lost)} of {len(promised)} acknowledged rows are lost")
        wait_for_writes("the client can't write again")

    def is_serving():
        promoted = c.seen("(?P<part>n.) db promote done")
        return promoted and ADDRESS in c.run(promoted[-1], "ip address")

    c.start()
    coordinator, primary, standby = c.coordinator_first()
    install(c, primary, [coordinator, standby])
    c.run(primary, f"crm_attribute --node {primary} --name master-db --lifetime forever --update 1")
    c.admin("n1", "configure delete not-installed")
    c.launch_client(f"while sleep 0.5; do {INSERTS} | {PSQL} -v ON_ERROR_STOP=1 >>/srv/acknowledged; done")
    wait_for_standbys()

    lag(standby)
    c.mark()
    c.hold(primary, "db", "promote")
    # The stopped server starts no more processes. Some of those that it has may end by themselves meanwhile.
    server = c.run(primary, f"head -1 {DATA}/postmaster.pid").strip()
    c.run(primary, f"kill -STOP {server}; pkill -KILL --parent {server}; kill -KILL {server}")
    c.wait(f"{primary} db promote begins", "the primary is not recovered", within=120)
    c.may_fence(coordinator)
    c.power_off(coordinator)
    c.release(primary, "db", "promote")
    c.wait(f"n. fence power reboot {coordinator} done", "the coordinator is not fenced")
    judge(standby)

    c.may_fence()
    c.mark()
    c.boot(coordinator)
    c.start_daemon(coordinator)
    # Until then, the primary may list the old connection of that standby, which also has its old score.
    c.wait(f"{coordinator} db start done", "the standby doesn't come back", within=120)
    c.settle()
    wait_for_standbys()
    primary, best, _ = sorted(c.nodes, key=score, reverse=True)
    lag(best)
    c.mark()
    c.may_fence(primary)
    c.power_off(primary)
    judge(best)
