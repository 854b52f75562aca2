"""The cluster of the PostgreSQL guide, with a machine that keeps writing to it."""

from concurrent.futures import ThreadPoolExecutor

from common import guide_blocks
from site_of_machines import Site

TIMEOUTS = "connect_timeout=2 tcp_user_timeout=2000 keepalives_idle=1 keepalives_interval=1"
ALL = ["alice", "bob", "carol"]
ADDRESS = "192.0.2.100"
LOCAL = "cd /; runuser -u postgres -- psql -XqAt"
PSQL = f"psql -XqAt 'host={ADDRESS} user=shop password=shop dbname=postgres {TIMEOUTS}'"
CLIENT = """while sleep 0.5; do
  while sleep 0.1; do echo 'insert into rows values (gen_random_uuid()) returning id;'; done |
    {psql} -v ON_ERROR_STOP=1 >>/shared/acknowledged
done"""
TABLE = "create role shop login password 'shop'; create table public.rows (id uuid); grant all on rows to shop"
SCORE = "/var/lib/pengine/tools/crm_attribute --name master-db --lifetime reboot --query --quiet --default 0"
REPLICATION = "ipproto tcp dport 5432 blackhole"
ALL_ONLINE = "pengine crm_mon -1 | grep 'Online: . alice bob carol'"


def boot(site: Site, preparation: str = "true", packages: str = "new") -> None:
    site.boot(*ALL, packages=packages)
    site.boot("client", packages=None)
    for name in ALL:
        site.run(name, preparation)


def make_cluster(site: Site, fence_agent: str, options: str = "") -> None:
    nodes = " ".join(f"{name}=192.0.2.{number}" for number, name in enumerate(ALL, 1))
    site.run("alice", f"pengine cluster init --name web {nodes}")
    site.run("alice", "pengine cluster propagate")
    for name in ALL:
        # The image has the packages, but doesn't start the server.
        site.run(name, "pg_ctlcluster 17 main start")
    site.start_daemons(*ALL, options=options)
    site.wait_for("alice", ALL_ONLINE)
    site.run("alice", f"pengine configure primitive power stonith:{fence_agent} pcmk_host_list=alice,bob,carol")


def follow_the_guide(
    site: Site, fence_agent: str, options: str = "", preparation: str = "true", psql: str = PSQL
) -> None:
    boot(site, preparation)
    make_cluster(site, fence_agent, options)
    _install, create = guide_blocks("database", "Create the database")
    site.run("bob", create)
    wait_for_redundancy(site)
    site.run("alice", "pengine cluster doctor")
    start_client(site, "alice", psql)


def start_client(site: Site, leader: str, psql: str = PSQL) -> None:
    site.run(leader, f'{LOCAL} -c "{TABLE}"')
    site.write("client", CLIENT.format(psql=psql))
    resume_client(site)


def resume_client(site: Site) -> None:
    site.run("client", "touch /shared/acknowledged; systemd-run --property IgnoreSIGPIPE=no bash /shared/client")
    wait_for_writes(site, "at first")


def primary(site: Site) -> str:
    def find() -> list[str]:
        return [name for name in ALL if site.attempt(name, f"ip address | grep -F {ADDRESS}/").returncode == 0]

    site.wait(find, "there is no primary")
    return find()[0]


def wait_for_replication(site: Site, leader: str) -> None:
    streaming = "select count(*) from pg_stat_replication where state = 'streaming' and sync_state = 'quorum'"
    site.wait_for(leader, f'{LOCAL} -c "{streaming}" | grep -x 2')


def wait_for_redundancy(site: Site) -> None:
    leader = primary(site)
    wait_for_replication(site, leader)
    site.wait_for(leader, " && ".join(f"[ $({SCORE} --node {name}) -gt 1 ]" for name in ALL))
    site.wait_for(leader, "pengine status | grep ^Idle")


def block_replication(site: Site, name: str, is_blocked: bool = True) -> None:
    site.run(name, f"ip rule {'add' if is_blocked else 'delete'} {REPLICATION}")


def acknowledged(site: Site) -> list[str]:
    return (site.shared / "acknowledged").read_text().split("\n")[:-1]


def wait_for_writes(site: Site, when: str) -> None:
    before = len(acknowledged(site))
    site.wait(lambda: len(acknowledged(site)) > before + 10, f"the client can't write {when}")


def expect_all_rows(site: Site, when: str, psql: str = PSQL) -> None:
    wait_for_writes(site, when)
    promised = set(acknowledged(site))
    site.run("client", f"{psql} -c 'select id from rows' >/shared/rows")
    lost = promised - set((site.shared / "rows").read_text().split())
    site.expect(not lost, f"{len(lost)} of {len(promised)} acknowledged rows are lost {when}")
    print(f"all {len(promised)} acknowledged rows are there {when}", flush=True)


def hold_back_a_replica(site: Site) -> tuple[str, str]:
    """Return the replica that lags, and the current one. The one that lags is the cluster's first choice."""
    wait_for_redundancy(site)
    lagging, current = sorted(set(ALL) - {primary(site)})
    block_replication(site, lagging)
    wait_for_writes(site, "while a replica lags")
    return lagging, current


def at_once(site: Site, verb: str, *names: str) -> None:
    print(f"{verb}: {', '.join(names)}", flush=True)
    with ThreadPoolExecutor() as pool:
        list(pool.map(lambda name: site.machines(verb, name), names))
