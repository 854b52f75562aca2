"""PostgreSQL under a writing client loses no acknowledged row when its primary loses power.

Each commit waits for one of two standbys. The one with the better score lags, so promoting it would lose rows.
"""

from cases.handover import CLIENT, DATA, PSQL, install_database

ALL = ["alice", "bob", "carol"]
CONFIG = """
primitive power stonith:fence_note params pcmk_host_list=alice,bob,carol
primitive db ocf:heartbeat:pgsqlms params bindir={bin} pgdata={data} pghost=/tmp \\
    op monitor interval=15s role=Promoted op monitor interval=16s role=Unpromoted
clone dbs db meta promotable=true notify=true
primitive address ocf:heartbeat:IPaddr2 params ip=192.0.2.8 cidr_netmask=24 op monitor interval=5s
colocation address-with-primary inf: address dbs:Promoted
order promote-then-address Mandatory: dbs:promote address:start symmetrical=false
order demote-then-address Mandatory: dbs:demote address:stop symmetrical=false
rsc_defaults resource-stickiness=10
op_defaults timeout=90s
"""
SYNCHRONOUS = "synchronous_standby_names = 'ANY 1 (*)'\nwal_keep_size = 64MB\nwal_receiver_timeout = 10s\n"
SCORE = "/var/lib/pengine/tools/crm_attribute --name master-db --lifetime forever"


def start_cluster(site):
    site.boot(*ALL)
    install_database(site, ALL, SYNCHRONOUS)
    site.write_corosync_files()
    site.start_daemons("alice", "bob")
    site.wait_for("alice", "pengine crm_mon -1 | grep 'Online: . alice bob'")
    addresses = "192.0.2.3" if site.dress.is_plain else "192.0.2.3,198.51.100.3"
    site.run("carol", f"pengine cluster join 192.0.2.1 --here carol --address {addresses}")
    site.start_daemons("carol")
    site.wait_for("alice", "pengine crm_mon -1 | grep 'Online: . alice bob carol'")
    site.write("cluster.crm", CONFIG.format(bin=site.run("alice", "echo /usr/lib/postgresql/*/bin"), data=DATA))
    site.run("alice", f"{SCORE} --node alice --update 1; pengine configure load update /shared/cluster.crm")


def steps(site):
    def rows():
        return (site.shared / "acknowledged").read_text().split("\n")[:-1]

    def wait_for_writes(complaint):
        before = len(rows())
        site.wait(lambda: len(rows()) > before + 30, complaint)

    def score(name):
        return int(site.run(name, f"{SCORE} --node {name} --query --quiet --default 0"))

    start_cluster(site)
    site.wait(lambda: min(map(score, ALL)) > 1, "not both standbys replicate")
    primary, lagging, current = sorted(ALL, key=score, reverse=True)
    site.write("client", f"while sleep 0.5; do {CLIENT}; done")
    site.run(current, "touch /shared/acknowledged; systemd-run --property IgnoreSIGPIPE=no bash /shared/client")
    wait_for_writes("the client can't write")
    site.run(lagging, "ip route add unreachable 192.0.2.8")
    wait_for_writes("the client can't write while one standby lags")

    site.machines("kill", primary)
    site.wait_for(current, f"{PSQL} -c 'select 1'")
    site.run(lagging, "ip route delete unreachable 192.0.2.8")
    wait_for_writes("the client can't write after the failover")
    site.expect(site.fenced() == [primary], f"fenced: {site.fenced()}")
    promised = set(rows())
    lost = promised - set(site.run(current, f"{PSQL} -c 'select id from rows'").split())
    site.expect(not lost, f"{len(lost)} of {len(promised)} acknowledged rows are lost")
    print(f"all {len(promised)} acknowledged rows are there")
