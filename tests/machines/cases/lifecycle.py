"""Each command of a cluster's life refuses unfit machines, has a dry run, and is killed and repeated."""

from common import OPERATOR
from web_cluster import ALL, BOTH, HEALTHY, INSTALL, await_service, boot, commands, expect_votes, follow, server

[CREATE] = commands("Make a cluster")
[ADD_DEVICE] = commands("Add a quorum device")
ADD, REPLACE = commands("Add or replace a node")
REMOVE_DEVICE = "pengine cluster remove-quorum-device"
CHANGE_KEY = "pengine cluster change-key"
STATE = """find /etc/corosync /etc/systemd/system -type f -exec sha256sum {} + -o -print | sort | sha256sum
pidof corosync corosync-qdevice corosync-qnetd pengined || true"""
# With the quotes, the dress adds no second link to the addresses.
MISTYPED = "pengine 'cluster'"
KEY = "sha256sum /etc/corosync/authkey"
MACHINES = [*ALL, "judge"]


def state(site):
    return [site.attempt(name, STATE).stdout for name in MACHINES]


def refused(site, command, *words):
    before = state(site)
    site.refused("alice", command, "nothing was changed", *words)
    site.expect(state(site) == before, f"'{command}' refuses, but changes a machine")


def carry_out(site, command, *interruptions):
    """Make a dry run, kill the command at each of these words, and then run it to its end, twice."""
    before = state(site)
    site.expect("Would" in site.run("alice", f"{command} --dry-run"), "the dry run shows nothing")
    site.expect(state(site) == before, f"the dry run of '{command}' changes a machine")
    for words in interruptions:
        site.interrupt("alice", command, words)
    site.run("alice", command)
    processes = [text.splitlines()[1:] for text in state(site)]
    site.run("alice", command)
    site.expect([text.splitlines()[1:] for text in state(site)] == processes, f"another '{command}' restarts a daemon")


def create(site):
    site.run("bob", "echo PENGINED_OPTIONS=--standalone >/etc/default/pengined; systemctl --quiet enable pacemaker")
    refused(site, CREATE, "--standalone on bob", "Pacemaker runs on bob")
    site.run("bob", "echo PENGINED_OPTIONS= >/etc/default/pengined; systemctl --quiet disable pacemaker")
    swapped = "pengine cluster create --here alice alice=192.0.2.2 bob=192.0.2.1"
    refused(site, f"{swapped} --dry-run", "alice doesn't have the address 192.0.2.2")
    refused(site, f"{MISTYPED} create alice=192.0.2.1,198.51.100.1 bob=192.0.2.2,198.51.100.22", "bob doesn't have")
    carry_out(site, CREATE, "Wrote", "start at boot")
    refused(site, "pengine cluster create --name other alice=192.0.2.1 carol=192.0.2.3", "a different cluster")
    follow(site, "Add fencing", "Run a web service")
    site.run("alice", "pengine configure location home web 1000: alice --wait")
    await_service(site)


def lose_link(site):
    if site.dress.is_plain:
        return
    doctor = "(pengine cluster doctor || true)"
    site.run("bob", "ip address del 198.51.100.2/24 dev host0")
    site.wait_for("alice", f"{doctor} | grep 'link 1 between 198.51.100.1 and 198.51.100.2 is down'")
    site.refused("alice", "pengine cluster doctor", "doesn't have the address 198.51.100.2")
    site.run("bob", "ip address replace 198.51.100.2/24 dev host0")
    site.wait_for("alice", f"! {doctor} | grep 198.51.100")


def add_device(site):
    refused(site, ADD_DEVICE, "corosync-qdevice is not installed on bob", "corosync-qnetd is not installed")
    site.run("judge", f"{INSTALL} corosync-qnetd >/dev/null")
    for name in BOTH:
        site.run(name, f"{INSTALL} corosync-qdevice >/dev/null")
    refused(site, "pengine cluster add-quorum-device 192.0.2.2", "is a node of this cluster")
    site.run("bob", "ip rule add ipproto tcp dport 5403 prohibit")
    refused(site, ADD_DEVICE, "bob can't connect to TCP port 5403")
    site.run("bob", "ip rule del ipproto tcp dport 5403 prohibit")
    carry_out(site, ADD_DEVICE, "give a certificate", "Wrote", "Step: start corosync-qdevice")
    expect_votes(site, BOTH, 3, 2)
    site.run("judge", "corosync-qnetd-tool -lv | grep -c 'client certificate verified' | grep -x 2")


def remove_device(site):
    site.run("judge", "systemctl stop corosync-qnetd")
    carry_out(site, REMOVE_DEVICE, "Wrote", "stop and disable")
    expect_votes(site, BOTH, 2, 1)
    site.wait_for("alice", HEALTHY)
    site.run("bob", ADD_DEVICE)
    expect_votes(site, BOTH, 3, 2)


def change_key(site):
    old = site.run("alice", KEY)
    carry_out(site, CHANGE_KEY, "Wrote")
    site.expect(old != site.run("alice", KEY) == site.run("bob", KEY), "the key is the old one, or differs")
    site.reboot("bob")
    site.wait_for("alice", "pengine crm_mon -1 | grep 'Online: . alice bob'")
    expect_votes(site, BOTH, 3, 2)


def add(site):
    refused(site, ADD, "corosync-qdevice is not installed on carol")
    site.run("carol", f"{INSTALL} corosync-qdevice >/dev/null")
    site.run("bob", "echo '# a remark' >>/etc/corosync/corosync.conf")
    refused(site, ADD, "corosync.conf on bob differs")
    site.run("alice", "pengine cluster propagate --reload")
    site.run("carol", "ip address del 198.51.100.3/24 dev host0")
    if not site.dress.is_plain:
        refused(site, f"{ADD} --dry-run", "carol doesn't have the address 198.51.100.3")
    site.run("carol", "ip address replace 198.51.100.3/24 dev host0")
    carry_out(site, ADD, "Wrote", "start at boot")
    expect_votes(site, ALL, 4, 3)
    site.run("carol", REMOVE_DEVICE)
    expect_votes(site, ALL, 3, 2)
    refused(site, ADD_DEVICE, "even number")
    site.run("alice", "pengine configure primitive power-carol stonith:fence_power pcmk_host_list=carol --wait")


def replace(site):
    site.run("alice", "pengine node attribute set bob rack=17; pengine resource stop power-bob --wait")
    site.machines("wipe", "bob")
    site.boot("bob")
    site.run("bob", f"rm /etc/ssh/ssh_host_*; ssh-keygen -A; {OPERATOR}")
    refused(site, REPLACE, "has not been fenced")
    site.run("alice", "pengine node confirm-off bob --yes; pengine resource start power-bob --wait")
    refused(site, REPLACE, "ssh-keygen -R 192.0.2.2")
    for name in ["alice", "carol"]:
        site.run(name, "[ ! -e /root/.ssh/known_hosts ] || ssh-keygen -R 192.0.2.2")
    carry_out(site, REPLACE, "Copied", "start at boot")
    site.run("bob", "pengine node attribute get bob rack | grep 17")
    for name in ["bob", "carol"]:
        site.reboot(name)
        site.wait_for("alice", "pengine crm_mon -1 | grep 'Online: . alice bob carol'")
    site.wait_for("alice", "pengine cluster doctor")


def steps(site):
    boot(site, *ALL)
    for name in MACHINES:
        site.run(name, OPERATOR)
    create(site)
    before = server(site, ALL)
    losses = "journalctl --unit corosync | grep -c non-primary || true"
    quorum_lost = site.run("alice", losses)
    for step in [lose_link, add_device, remove_device, change_key, add, replace]:
        step(site)
        site.expect(server(site, ALL) == before and not site.fenced(), f"{step.__name__} disturbs the service")
        site.expect(site.run("alice", losses) == quorum_lost, f"{step.__name__} costs the quorum")
