"""The tutorial takes at most ten commands to a fenced web service with a quorum device, which survives failures."""

from web_cluster import BOTH, HEALTHY, PAGE, await_service, boot, commands, expect_votes, follow, install_device, server

SECTIONS = ["Make a cluster", "Add a quorum device", "Add fencing", "Run a web service"]


def lose_node(site, cut):
    """Lose the node of the service in some way. Its peer takes over, and keeps the service when it is back."""
    lost, fenced = server(site, BOTH)[0], site.fenced()
    [survivor] = set(BOTH) - {lost}
    cut(lost)
    site.wait(lambda: site.fenced() == [*fenced, lost], f"{lost} is not fenced")
    site.wait_for(survivor, PAGE)
    await_service(site, survivor)
    before = server(site, [survivor])
    site.wait_for(survivor, "pengine crm_mon -1 | grep 'Online: . alice bob'")
    await_service(site, survivor)
    expect_votes(site, BOTH, 3, 2)
    site.expect(server(site, BOTH) == before, "the node that returns disturbs the service")


def hang_server(site):
    """The unit stays active, so only the health check can tell."""
    node, processes = server(site, BOTH)
    site.run(node, "pkill --signal STOP nginx")
    site.wait_for(node, f"pidof nginx | grep --invert-match --fixed-strings '{processes.strip()}'")
    await_service(site)
    site.wait_for(node, "pengine explain server -L | tr -s ' \\n' ' ' | grep 'got no answer'")


def end_corosync(site):
    """A fenced node does this, and the quorum device's unit must not bring its vote back."""
    site.run("bob", "systemctl stop pengined && corosync-cfgtool -H && sleep 12 && ! pidof corosync")


def steps(site):
    boot(site, *BOTH)
    install_device(site, *BOTH)
    count = sum(len(commands(section)) for section in SECTIONS)
    site.expect(count <= 10, f"the tutorial takes {count} commands")
    # A node that has rejoined before corosync delivers the result of its fencing leaves again. Hardware is slower.
    with site.power_switch(firmware_seconds=10):
        follow(site, *SECTIONS)
        await_service(site)
        expect_votes(site, BOTH, 3, 2)
        site.wait_for("alice", HEALTHY)
        follow(site, "Try it")
        site.expect(site.fenced() == ["bob"], f"fenced: {site.fenced()}")
        site.wait_for("alice", "pengine crm_mon -1 | grep 'Online: . alice bob'")
        await_service(site)
        lose_node(site, lambda name: site.machines("kill", name))
        lose_node(site, lambda name: site.machines("link", name, "down"))
        hang_server(site)
        end_corosync(site)
