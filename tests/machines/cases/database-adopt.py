"""A site that has followed the guide of 0.1.3 is upgraded, and adopts the agent under a writing client."""

from database import (
    ADDRESS,
    ALL,
    LOCAL,
    at_once,
    boot,
    expect_all_rows,
    make_cluster,
    primary,
    start_client,
    wait_for_redundancy,
    wait_for_replication,
)

NEEDS_RELEASE = True
PREPARE = f"echo secret | /usr/share/pengine/postgresql/prepare {ADDRESS}/24"
LOAD = """pg_ctlcluster 17 main stop
pengine node attribute set alice master-db=1
pengine configure load update /usr/share/pengine/postgresql/paf.crm --wait"""
INODE = "stat --format=%i /var/lib/postgresql/17/main"


def steps(site):
    boot(site, packages="released")
    make_cluster(site, "fence_note")
    site.run("alice", PREPARE)
    for name in ("bob", "carol"):
        site.run(name, f"{PREPARE} --copy-from 192.0.2.1")
    site.run("alice", LOAD)
    wait_for_replication(site, "alice")
    start_client(site, "alice")
    inodes = [site.run(name, INODE) for name in ALL]

    for name in ALL:
        site.run(name, "dpkg --force-confold --install /shared/new/*.deb; pengine cluster restart-daemon")
    site.wait_for(
        "bob", "pengine status | tr -s ' \\n' ' ' | grep 'no longer installed. Run .pengine postgresql adopt db'"
    )
    site.run("bob", "pengine postgresql adopt db --dry-run; pengine postgresql adopt db")
    wait_for_redundancy(site)
    expect_all_rows(site, "after the adoption")
    site.expect([site.run(name, INODE) for name in ALL] == inodes, "a node has got a copy")
    site.expect(not site.fenced(), f"fenced: {site.fenced()}")
    site.run("bob", "pengine status | grep 'no problems'")
    leader = primary(site)
    site.expect(site.run(leader, f"""{LOCAL} -c "select to_regnamespace('paf') is null" """) == "t", "paf is left")
    site.run(leader, "! find /etc/systemd /etc/pengine /etc/postgresql | grep 'pengine.postgresql\\|cluster.conf'")

    at_once(site, "kill", leader)
    expect_all_rows(site, "after a power loss")
    at_once(site, "up", leader)
    wait_for_redundancy(site)
