"""A roll reboots a remote node and a cluster node. `cluster stop` and `start` include the remote node."""

from cases.roll import BOOT, ROLL, actions, in_standby, refused

BOTH = ["alice", "bob"]
ON_DAVE = "ls /run/resource-agents/Dummy-worker.state"


def steps(site):
    site.boot(*BOTH)
    site.boot("dave", packages=None)
    site.write_corosync_files()
    site.start_daemons(*BOTH)
    site.wait_for("alice", "pengine crm_mon -1 | grep 'Online: . alice bob'")
    site.run("alice", "pengine configure primitive power stonith:fence_note params pcmk_host_list=alice,bob,dave")
    site.run("dave", "apt-get remove --yes pacemaker pacemaker-remote pacemaker-cli-utils")
    site.run("dave", "dpkg --install /shared/new/remote/*.deb")
    site.run("alice", "pengine cluster add-remote dave=192.0.2.3")
    site.run("alice", "pengine configure primitive worker ocf:heartbeat:Dummy op monitor interval=5s")
    site.run("alice", "pengine configure location on-dave worker 100: dave")
    site.wait_for("dave", ON_DAVE)

    boots = [site.run(name, BOOT) for name in ["bob", "dave"]]
    result = site.run("alice", f"{ROLL} --node bob --node dave --reboot -- hostname")
    site.expect("worker was interrupted 2 times" in result, result)
    site.expect(not {site.run(name, BOOT) for name in ["bob", "dave"]} & set(boots), "not all nodes have rebooted")
    site.run("dave", ON_DAVE)
    # An upgrade of corosync restarts the daemon through which the roll sees the cluster.
    site.run("alice", f"{ROLL} --node alice -- systemctl restart corosync")

    refused(site, "alice", f"{ROLL} --node bob -- pengine node online bob --force", "taken bob out of standby")
    site.run("alice", ROLL)

    refused(site, "alice", f"{ROLL} --node dave -- false", "dave is in standby")
    site.expect("dave stays in standby" in site.run("alice", f"{ROLL} --abandon"), "no word about the standby")
    site.run("alice", "pengine node online dave --wait")
    site.expect(not in_standby(site), "a node is left in standby")

    site.run("alice", "pengine cluster stop")
    site.run("dave", f"! {ON_DAVE}")
    site.machines("off", "bob")
    refused(site, "alice", "pengine cluster start", "The cluster would fence them")
    # Both start the cluster at boot.
    site.reboot("alice")
    site.machines("up", "bob")
    site.wait_for("alice", "pengine crm_mon -1 | grep 'Online: . alice bob'")
    starts = len(actions(site, "start"))
    site.run("alice", "pengine cluster start")
    started = actions(site, "start")[starts:]
    site.expect([node for resource, node in started if resource == "worker"] == ["dave"], f"started: {started}")
    site.run("dave", ON_DAVE)

    # Somebody ends the maintenance of a stop by hand, and later begins another one.
    site.run("alice", "pengine cluster stop")
    for name in BOTH:
        site.run(name, "systemctl start corosync pengined")
    site.wait_for("alice", "pengine crm_mon -1 | grep 'Online: . alice bob'")
    site.run("alice", "pengine property maintenance-mode=false --wait")
    site.wait_for("dave", ON_DAVE)
    site.run("alice", "pengine property maintenance-mode=true --wait; pengine cluster start")
    site.run("alice", "pengine status | grep 'the cluster is in maintenance'")
    site.expect(not site.fenced(), f"fenced: {site.fenced()}")
