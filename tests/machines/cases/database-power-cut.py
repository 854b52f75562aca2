"""The PostgreSQL guide's cluster loses no acknowledged row when several nodes lose power while a replica lags."""

from concurrent.futures import ThreadPoolExecutor

from cases.handover import TIMEOUTS
from common import CHECKOUT, guide_blocks

ALL = ["alice", "bob", "carol"]
ADDRESS = "192.0.2.100"
LOCAL = "cd /; runuser -u postgres -- psql -XqAt"
PSQL = f"psql -XqAt 'host={ADDRESS} user=shop password=shop dbname=postgres {TIMEOUTS}'"
CLIENT = f"""while sleep 0.5; do
  while sleep 0.1; do echo 'insert into rows values (gen_random_uuid()) returning id;'; done |
    {PSQL} -v ON_ERROR_STOP=1 >>/shared/acknowledged
done"""
TABLE = "create role shop login password 'shop'; create table public.rows (id uuid); grant all on rows to shop"
SCORE = "/var/lib/pengine/tools/crm_attribute --name master-db --lifetime forever --query --quiet --default 0"


def follow_the_guide(site):
    nodes = " ".join(f"{name}=192.0.2.{number}" for number, name in enumerate(ALL, 1))
    site.run("alice", f"pengine cluster init --name web {nodes}")
    site.run("alice", "pengine cluster propagate")
    site.follow_guide("Start it", *ALL)
    site.wait_for("alice", "pengine crm_mon -1 | grep 'Online: . alice bob carol'")
    site.run("alice", "pengine configure primitive power stonith:fence_note pcmk_host_list=alice,bob,carol")

    each, role, copy, load = guide_blocks("database", "Prepare PostgreSQL")
    for number, name in enumerate(ALL, 1):
        # The image has the packages, but doesn't start the server.
        commands = "pg_ctlcluster 17 main start\n" + each.split("\n", 1)[1]
        site.run(name, commands.replace("NODE", name).replace("ADDRESS", f"192.0.2.{number}"))
    site.run("alice", role)
    for name in ALL[1:]:
        site.run(name, copy)
    site.write("paf.crm", (CHECKOUT / "docs/examples/paf.crm").read_text())
    site.run("alice", f"cd /shared\n{load}")
    wait_for_replicas(site, "alice")

    found = site.attempt("alice", "pengine cluster doctor").stdout
    site.expect("wait_for_all" in found, f"the doctor doesn't miss wait_for_all: {found}")
    position, recovery, quorum, _ = guide_blocks("database", "Prepare for a power cut")
    site.run("alice", position)
    for name in ALL:
        site.run(name, recovery)
    site.run("alice", quorum)
    site.run("alice", "pengine cluster doctor")


def score(site, name, asked="bob"):
    return int(site.run(asked, f"{SCORE} --node {name}"))


def wait_for_replicas(site, primary):
    streaming = "select count(*) from pg_stat_replication where state = 'streaming'"
    site.wait_for(primary, f'{LOCAL} -c "{streaming}" | grep -x 2', within=300)
    site.wait(lambda: min(score(site, name, primary) for name in ALL) > 1, "not all nodes could be promoted")


def acknowledged(site):
    return (site.shared / "acknowledged").read_text().split("\n")[:-1]


def wait_for_writes(site, when):
    before = len(acknowledged(site))
    site.wait(lambda: len(acknowledged(site)) > before + 30, f"the client can't write {when}", within=300)


def expect_all_rows(site, when):
    wait_for_writes(site, when)
    promised = set(acknowledged(site))
    lost = promised - set(site.attempt("client", f"{PSQL} -c 'select id from rows'").stdout.split())
    site.expect(not lost, f"{len(lost)} of {len(promised)} acknowledged rows are lost {when}")
    print(f"all {len(promised)} acknowledged rows are there {when}")


def hold_back_a_replica(site):
    """Return the replica that lags, and the current one. The one that lags has the better score."""
    wait_for_replicas(site, "alice")
    lagging, current = sorted(ALL[1:], key=lambda name: score(site, name), reverse=True)
    site.run(lagging, f"ip route add unreachable {ADDRESS}")
    wait_for_writes(site, "while a replica lags")
    return lagging, current


def at_once(site, verb, *names):
    print(f"{verb}: {', '.join(names)}")
    with ThreadPoolExecutor() as pool:
        list(pool.map(lambda name: site.machines(verb, name), names))


def primary_boots_last(site):
    lagging, current = hold_back_a_replica(site)
    at_once(site, "kill", *ALL)
    at_once(site, "up", lagging, current)
    site.wait_for(current, "pengine crm_mon -1 | grep 'Online: . bob carol'")
    site.wait_for(current, "pengine explain db | grep cancel_wait_for_all")
    at_once(site, "up", "alice")
    expect_all_rows(site, "after the primary has booted last")
    site.expect(not site.fenced(), f"fenced: {site.fenced()}")


def primary_stays_off(site):
    """The replica that lags keeps its power. The administrator stops waiting for the primary."""
    lagging, current = hold_back_a_replica(site)
    at_once(site, "kill", "alice", current)
    site.run(lagging, f"ip route delete unreachable {ADDRESS}")
    site.wait_for(lagging, "! pidof postgres")
    at_once(site, "up", current)
    site.wait_for(current, "pengine crm_mon -1 | grep 'Online: . bob carol'")
    site.run(lagging, guide_blocks("database", "Prepare for a power cut")[-1])
    expect_all_rows(site, "without the primary")
    site.expect(site.fenced() == ["alice"], f"fenced: {site.fenced()}")


def former_primary_comes_first(site):
    # It still has the same score as its successor. This settles the tie in the dangerous way.
    site.run("bob", "pengine node attribute set alice master-db=1002")
    at_once(site, "kill", "bob", "carol")
    at_once(site, "up", "alice")
    site.wait_for("alice", "pengine crm_mon -1 | grep 'Online: . alice'")
    at_once(site, "up", "bob", "carol")
    expect_all_rows(site, "after the former primary has booted first")
    site.expect(site.fenced() == ["alice"], f"fenced: {site.fenced()}")


def repair(site, name):
    site.wait(lambda: score(site, name, name) < 0, "the former primary could still be promoted")
    site.run(name, guide_blocks("database", "After a crash")[0].replace("alice", name))
    wait_for_replicas(site, primary(site))
    expect_all_rows(site, "after the repair")


def primary(site):
    return next(name for name in ALL if site.attempt(name, f"ip address | grep -F {ADDRESS}/").returncode == 0)


def former_primary_returns(site):
    former = primary(site)
    at_once(site, "kill", former)
    expect_all_rows(site, "after a failover")
    successor = primary(site)
    process = "head -1 /var/lib/postgresql/17/main/postmaster.pid"
    before = site.run(successor, process)
    at_once(site, "up", former)
    site.wait_for(former, "pengine crm_mon -1 | grep 'Online: . alice bob carol'")
    repair(site, former)
    site.expect(site.run(successor, process) == before, "the former primary has disturbed its successor")
    site.expect(site.fenced() == ["alice", former], f"fenced: {site.fenced()}")


def steps(site):
    site.boot(*ALL)
    site.boot("client", packages=None)
    follow_the_guide(site)
    encrypted = site.run("alice", f"{LOCAL} -c 'select ssl from pg_stat_replication join pg_stat_ssl using (pid)'")
    site.expect(encrypted.split() == ["t", "t"], "a replica doesn't use TLS")
    site.run("alice", f'{LOCAL} -c "{TABLE}"')
    site.write("client", CLIENT)
    site.run("client", "touch /shared/acknowledged; systemd-run --property IgnoreSIGPIPE=no bash /shared/client")
    wait_for_writes(site, "at first")

    primary_boots_last(site)
    primary_stays_off(site)
    former_primary_comes_first(site)
    repair(site, "alice")
    former_primary_returns(site)
