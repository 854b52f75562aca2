"""With root's login forbidden, a cluster is built, patched, stopped, and restored onto blank machines."""

from common import OPERATOR, guide_blocks

BOTH = ["alice", "bob"]
CONFIG = """
primitive power stonith:fence_note params pcmk_host_list=alice,bob
primitive address ocf:heartbeat:IPaddr2 params ip=192.0.2.9 cidr_netmask=24 op monitor interval=5s
primitive server systemd:nginx op monitor interval=5s
group web address server
"""
PAGE = "curl --silent --fail --max-time 1 --output /dev/null http://192.0.2.9/"
FILES = "/etc/corosync/{authkey,corosync.conf} /etc/pengine/own /etc/pacemaker/authkey /etc/default/pengined"
SETTINGS = f"sha256sum {FILES}; stat -c '%a %U %G' {FILES}"


def boot(site):
    site.boot(*BOTH)
    for name in BOTH:
        site.run(name, OPERATOR)


def refused(site, command, words):
    said = site.attempt("alice", command)
    site.expect(said.returncode and words in said.stdout, f"{command}: {said.stdout}")


def build(site):
    boot(site)
    site.write_corosync_files()
    site.start_daemons(*BOTH)
    site.wait_for("alice", "pengine crm_mon -1 | grep 'Online: . alice bob'")
    site.write("cluster.crm", CONFIG)
    site.run("alice", "pengine configure apply /shared/cluster.crm --wait; pengine cluster remote-key")
    for name in BOTH:
        site.run(name, f"echo {name} | install -D -m 600 /dev/stdin /etc/pengine/own; echo '#' >>/etc/default/pengined")
    site.run("alice", "pengine cluster doctor; pengine cluster report /root/report")


def patch(site):
    refused(site, "pengine cluster roll -- 'true && true'", "sh -c")
    said = site.run("alice", "pengine cluster roll -- sh -c 'dpkg --install /shared/new/pengined_*'")
    site.expect(said.count("restarting pengined") == 2, "the old daemons still run")
    site.follow_guide("Change corosync's key", "alice", guide="patching")
    site.run("alice", "pengine cluster roll --reboot --node bob; pengine cluster doctor")


def split(site):
    """A node restarts with a key that the other one has not loaded."""
    site.run("alice", "corosync-keygen; pengine cluster propagate | grep 'propagate --reload'")
    site.run("bob", "systemctl restart corosync")
    refused(site, "pengine cluster doctor", "the cluster is split")
    site.run("alice", "pengine cluster propagate --reload")
    site.wait_for("alice", "pengine crm_mon -1 | grep 'Online: . alice bob'")


def steps(site):
    for step in [build, patch, split]:
        step(site)
    backup, restore = guide_blocks("patching", "Back up and restore the cluster")
    site.run("alice", f"{backup}stat -c %a /root/cluster.tar.bz2 | grep -x 600; cp /root/cluster.tar.bz2 /shared")
    refused(site, restore, "the cluster is running")
    settings = [site.run(name, SETTINGS) for name in BOTH]
    site.run("alice", "pengine cluster stop")

    site.machines("down")
    boot(site)
    refused(site, f"head -c -9 /shared/cluster.tar.bz2 >/root/cluster.tar.bz2; {restore}", "damaged")
    site.run("bob", f"cp /shared/cluster.tar.bz2 /root; {restore}")
    site.run("alice", f"{PAGE}; pengine configure apply /shared/cluster.crm --check")
    for name in BOTH:
        site.run(name, "systemctl is-enabled corosync && systemctl is-enabled pengined")
    site.expect([site.run(name, SETTINGS) for name in BOTH] == settings, "the settings differ")
    site.expect(not site.fenced(), f"fenced: {site.fenced()}")
