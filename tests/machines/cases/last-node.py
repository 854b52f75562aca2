"""The last node goes on alone and returns to normal: of two nodes, of two with a quorum device, and of three."""

from web_cluster import ALL, BOTH, PAGE, await_service, boot, commands, expect_votes, follow, install_device, server

[GO_ON] = commands("Go on alone", "last-node")
[RETURN] = commands("Return to normal", "last-node")
NO_QUORUM = "pengine status | grep 'no quorum'"
REMINDER = "(pengine status || true) | grep return-to-normal"


def typed(answer):
    return f"echo {answer} | script --quiet --return --command '{GO_ON}' /dev/null"


def come_back(site, name):
    """Boot a machine that doesn't start the cluster by itself."""
    site.machines("up", name)
    site.run(name, "! pidof corosync")


def lose(site, *names):
    for name in names:
        site.run(name, "systemctl --quiet disable corosync pengined corosync-qdevice; sync")
    for name in names:
        site.machines("kill", name)


def one_of_two(site):
    """After a power cut, corosync waits for the peer. The fence device works."""
    lose(site, "bob")
    site.machines("kill", "alice")
    site.machines("up", "alice")
    site.wait_for("alice", NO_QUORUM)
    come_back(site, "bob")
    site.refused("alice", f"{GO_ON} --yes", "bob is not off")
    site.machines("kill", "bob")
    site.refused("alice", GO_ON, "no terminal")
    site.refused("alice", typed("y"), "nothing was changed")
    site.run("alice", f"{GO_ON} --dry-run | grep Would; {NO_QUORUM}; ! pidof nginx")
    site.expect("could not be fenced" not in site.run("alice", typed("yes")), "the fence device isn't used")
    site.run("alice", f"{PAGE}; {GO_ON} | grep 'Nothing to do'")
    site.expect(site.fenced() == ["bob"], f"fenced: {site.fenced()}")
    site.expect(site.run("alice", "cat /shared/fence-actions") == "off", "the fencing would switch bob on")
    site.refused("alice", RETURN, "bob can't be reached")
    return_to_normal(site, BOTH, (2, 1))


def without_device(site):
    """The peer and the device's server are lost together, and so is the fence device."""
    follow(site, "Add a quorum device")
    site.run("judge", "systemctl stop corosync-qnetd")
    go_on_without_fencing(site, "bob")
    come_back(site, "bob")
    site.refused("alice", RETURN, "all nodes are online", "can't connect to the quorum device's server")
    site.run("judge", "systemctl start corosync-qnetd")
    site.run("alice", RETURN)
    expect_votes(site, BOTH, 3, 2)
    site.wait_for("alice", f"! {REMINDER}")
    await_service(site)
    site.run("alice", "pengine cluster remove-quorum-device")


def one_of_three(site):
    site.run("alice", commands("Add or replace a node")[0])
    site.run("alice", "pengine configure primitive power-carol stonith:fence_note pcmk_host_list=carol --wait")
    go_on_without_fencing(site, "bob", "carol")
    return_to_normal(site, ALL, (3, 2))
    site.run("bob", "systemctl stop corosync")
    site.run("carol", "systemctl stop corosync")
    site.wait_for("alice", NO_QUORUM)


def go_on_without_fencing(site, *lost):
    site.run("alice", "sed -i '2i exit 1' /usr/sbin/fence_note")
    lose(site, *lost)
    site.wait_for("alice", f"{NO_QUORUM}; ! pidof nginx")
    site.interrupt("alice", f"{GO_ON} --yes", "Step: fence")
    said = site.run("alice", f"{GO_ON} --yes")
    site.expect(all(f"{name} could not be fenced" in said for name in lost), "the confirmation isn't used")
    site.wait_for("alice", REMINDER)
    site.run("alice", f"{PAGE}; install /shared/fence_note /usr/sbin; pengine resource cleanup")


def return_to_normal(site, nodes, votes):
    before = server(site, ["alice"])
    for name in nodes[1:]:
        come_back(site, name)
    site.run("alice", f"{RETURN} --dry-run | grep Would")
    site.run("bob", "! pidof corosync")
    site.interrupt("alice", RETURN, "start pengined")
    site.run("alice", RETURN)
    expect_votes(site, nodes, *votes)
    await_service(site)
    site.expect(server(site, nodes) == before, "the return disturbs the service")


def steps(site):
    boot(site, *ALL)
    install_device(site, *ALL)
    follow(site, "Make a cluster")
    for name in BOTH:
        site.run("alice", f"pengine configure primitive power-{name} stonith:fence_note pcmk_host_list={name}")
    follow(site, "Run a web service")
    await_service(site)
    for step in [one_of_two, without_device, one_of_three]:
        step(site)
