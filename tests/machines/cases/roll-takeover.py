"""The machine that runs a roll loses power, and another node continues it. No node runs the command twice."""

from cases.roll import BOOT, ROLL, in_standby, lines, refused
from database import ALL, ALL_ONLINE, make_cluster

SECRET = "Planted-in-a-command"
RESOURCES = """
primitive web ocf:heartbeat:Dummy op monitor interval=5s
primitive cache ocf:heartbeat:Dummy op monitor interval=5s
clone caches cache
location web-home web 1: alice
rsc_defaults resource-stickiness=100
"""
# The command waits on the node that has the file /root/hold.
PATCH = f"sh -c 'echo $PENGINE_NODE >>/shared/patched; while [ -e /root/hold ]; do sleep 1; done' {SECRET}"


def begin(site, options, held):
    """Begin a roll on alice, and wait until its command runs on a node."""
    (site.shared / "patched").unlink(missing_ok=True)
    site.run(held, "touch /root/hold")
    site.write("roll", f"{ROLL} --no-trial {options} -- {PATCH} >/shared/roll.log 2>&1")
    site.run("alice", "systemd-run sh /shared/roll")
    site.wait(lambda: held in lines(site, "patched"), "the roll doesn't reach its node", 300)


def cut_power(site):
    before = len(site.fenced())
    site.machines("kill", "alice")
    site.wait(lambda: site.fenced()[before:] == ["alice"], "alice is not fenced")
    site.wait_for("bob", "pengine status | grep '^Idle'")


def power_on(site):
    site.machines("up", "alice")
    site.wait_for("bob", ALL_ONLINE)


def secret_is_kept(site):
    for name in ALL:
        files = site.run(name, f"grep -rl {SECRET} /var/lib/pengine /run/pengine /etc | xargs stat -c '%a %U'")
        site.expect(files == "600 root", f"the command is in these files on {name}: {files}")
        site.run(name, f"! {{ journalctl; pengine cib query; pengine status; }} | grep {SECRET}")


def continued_without_reboots(site):
    begin(site, "", "carol")
    for options in ["", "--abandon"]:
        refused(site, "bob", f"{ROLL} {options}", "a roll is running on alice")
    cut_power(site)
    state = site.run("bob", f"{ROLL} --dry-run")
    for words in [SECRET, "done: bob", "carol is in standby", "not begun: alice"]:
        site.expect(words in state, f"the dry run doesn't say '{words}'")

    # The process that continues is killed, too.
    site.run("bob", f"{ROLL} >/root/log 2>&1 & until grep 'Node 2 of 3' /root/log; do kill -0 $!; done; kill -9 $!")
    site.run("carol", "rm /root/hold")
    refused(site, "carol", ROLL, "last run on bob", "done: bob, carol", "alice is offline")
    site.run("carol", "pengine resource list cache | grep 'Started *carol'")

    # The copy on alice is outdated now.
    power_on(site)
    site.expect("complete on bob, carol, alice" in site.run("alice", ROLL), "the roll is not complete")
    site.expect(lines(site, "patched") == ["bob", "carol", "alice"], f"patched: {lines(site, 'patched')}")


def continued_with_reboots(site):
    """Without alice, the cluster can't spare the drained node. The node that continues reboots itself last."""
    boots = [site.run(name, BOOT) for name in ["bob", "carol"]]
    site.run("alice", "pengine resource move web bob --wait; pengine resource clear web --wait")
    begin(site, "--reboot --node bob --node carol", "carol")
    site.expect(lines(site, "patched") == ["carol"], f"patched: {lines(site, 'patched')}")
    cut_power(site)
    site.run("carol", "rm /root/hold")
    refused(site, "bob", ROLL, "ending the standby, because the cluster has lost alice", "would lose quorum")
    power_on(site)
    site.expect(not in_standby(site), "a node is left in standby")

    # A command that was entered from outside can keep a container from rebooting, so none runs there meanwhile.
    site.write("roll", f"{ROLL} >/shared/roll.log 2>&1")
    site.run("bob", "systemd-run sh /shared/roll")
    ends = ("rebooting this machine", "error:")
    site.wait(lambda: any(end in line for line in lines(site, "roll.log") for end in ends), "the roll hangs", 400)
    print("\n".join(lines(site, "roll.log")), flush=True)
    site.wait_for("alice", f"{ROLL} --abandon --dry-run | grep 'no unfinished roll'", 200)
    site.expect("complete on carol, bob" in site.run("alice", ROLL), "another node doesn't know the result")
    site.expect(lines(site, "patched") == ["carol", "bob"], f"patched: {lines(site, 'patched')}")
    site.expect(not {site.run(name, BOOT) for name in ["bob", "carol"]} & set(boots), "not all nodes have rebooted")


def steps(site):
    site.boot(*ALL)
    make_cluster(site, "fence_note")
    site.write("resources.crm", RESOURCES)
    site.run("alice", "pengine configure load update /shared/resources.crm --wait")
    continued_without_reboots(site)
    continued_with_reboots(site)
    secret_is_kept(site)
    site.expect(not in_standby(site) and site.fenced() == ["alice"] * 2, f"fenced: {site.fenced()}")
