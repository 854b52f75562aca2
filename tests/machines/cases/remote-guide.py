"""The guide for remote nodes leads from an empty machine to a service there, which then follows its reboots."""

BOTH = ["alice", "bob"]


def steps(site):
    def follow(heading, name):
        site.follow_guide(heading, name, guide="remote-nodes")

    def wait_on_dave(*resources):
        for resource in resources:
            site.wait_for("alice", f"pengine status | grep '{resource}.*Started *dave'", within=240)

    site.boot(*BOTH)
    site.boot("dave", packages=None)
    site.write_corosync_files()
    site.start_daemons(*BOTH)
    site.wait_for("alice", "pengine crm_mon -1 | grep 'Online: . alice bob'")
    site.run("alice", "pengine configure primitive power stonith:fence_note params pcmk_host_list=alice,bob,dave")
    refusal = site.attempt("alice", "pengine cluster add-remote dave=192.0.2.3")
    site.expect(refusal.returncode == 1 and "has no remote daemon" in refusal.stdout, str(refusal))

    site.run(
        "dave", "apt-get remove --yes pacemaker pacemaker-remote pacemaker-cli-utils; cp /shared/new/remote/*.deb /"
    )
    follow("Prepare the machine", "dave")
    for name in ["bob", "dave"]:  # as Debian's packages of Pacemaker do
        site.run(name, "head --bytes=4096 /dev/urandom >/etc/pacemaker/authkey")
    site.run("alice", "pengine cluster add-remote dave=192.0.2.3 --dry-run")
    site.run("dave", "! systemctl is-active pengine-remoted && [ ! -e /etc/pacemaker/authkey.old ]")
    follow("Add it", "alice")
    follow("Run a service there", "bob")
    site.run("dave", "ls /run/resource-agents/Dummy-worker.state")
    site.expect("dave" in site.run("bob", "pengine cluster doctor"), "doctor doesn't examine dave")

    site.run("dave", "cp /shared/units/fork.service /etc/systemd/system; systemctl daemon-reload")
    site.run(
        "alice", "pengine configure primitive --force unit systemd:fork meta target-role=Stopped op monitor interval=5s"
    )
    site.run("alice", "pengine configure location unit-only unit rule -inf: '#uname' ne dave")
    site.run("alice", "pengine resource start unit --wait")
    process = site.run("dave", "systemctl show --property MainPID fork")
    site.run("alice", "pengine cluster restart-daemon")
    site.run("bob", "pengine cluster restart-daemon")
    site.run("alice", "pengine node maintenance dave on --wait")
    site.run("dave", "systemctl restart pengine-remoted")
    site.run("alice", "pengine node maintenance dave off --wait")
    site.expect(site.run("dave", "systemctl show --property MainPID fork") == process, "a restart stops the unit")

    site.reboot("dave")
    wait_on_dave("worker", "unit")
    site.expect(not site.fenced(), "a reboot gets a node fenced")
    site.expect("unit" not in site.run("alice", "pengine resource failcount"), "the reboot stops the unit first")

    site.machines("kill", "dave")
    site.wait_for("alice", "pengine status | grep -E 'worker.*Started +(alice|bob)'")
    site.machines("up", "dave")
    wait_on_dave("worker", "unit")
    site.expect(site.fenced() == ["dave"], f"fenced: {site.fenced()}")

    site.run("alice", "pengine resource delete unit --wait")  # only dave has it
    follow("Remove it", "alice")
    site.run("dave", "[ ! -e /run/resource-agents/Dummy-worker.state ]")
    site.expect(site.fenced() == ["dave"], f"fenced: {site.fenced()}")
