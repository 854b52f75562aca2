"""With root's login forbidden, a database is patched, stopped and restored onto blank machines, and loses no row."""

from common import OPERATOR, guide_blocks
from database import ALL, boot, expect_all_rows, follow_the_guide, resume_client, wait_for_redundancy

DATA = "/var/lib/postgresql /etc/postgresql"


def steps(site):
    follow_the_guide(site, "fence_note", preparation=OPERATOR)
    backup, restore = guide_blocks("patching", "Back up and restore the cluster")
    site.run("alice", f"{backup}cp /root/cluster.tar.bz2 /shared")
    site.run("alice", "pengine cluster roll -- sh -c 'dpkg --install /shared/new/pengined_*'")
    expect_all_rows(site, "after a roll")
    site.run("alice", "pengine cluster stop")
    for name in ALL:
        site.run(name, f"tar --create --absolute-names --file /shared/{name}.tar {DATA}")

    site.machines("down")
    boot(site, OPERATOR)
    for name in ALL:
        site.run(name, f"rm -r {DATA}; tar --extract --absolute-names --file /shared/{name}.tar")
    site.attempt("bob", f"cp /shared/cluster.tar.bz2 /root; {restore}")
    wait_for_redundancy(site)
    resume_client(site)
    expect_all_rows(site, "after the restore")
    site.expect(not site.fenced(), f"fenced: {site.fenced()}")
