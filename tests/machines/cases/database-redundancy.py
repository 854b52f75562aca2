"""Lost redundancy is a problem, and a roll never takes the last replica."""

from database import at_once, expect_all_rows, follow_the_guide, wait_for_redundancy

EMPTY = """cd /var/lib/postgresql/17; rm -r main
runuser -u postgres -- sh -c '/usr/lib/postgresql/17/bin/initdb main && touch main/standby.signal'"""

METRICS = "curl --silent 192.0.2.{1,2,3}:9664/metrics"


def empty_replica(site):
    site.run("bob", f"pengine resource ban db bob --wait; {EMPTY}; pengine resource clear db --wait")
    site.wait_for("alice", "pengine status | grep 'another database'")
    site.wait_for("alice", f"{METRICS} | grep 'candidates.*db.* 1$'")
    site.run("alice", f"{METRICS} | grep 'redundancy_lost.*db.* 1$'; pengine status --nagios | grep WARNING")
    site.wait_for("alice", "pengine audit --live | head -3 | grep 'take over on bob'")
    site.run("alice", "pengine explain db --live | grep 'check the replication'")
    for words, reason in [("", "can't take over"), ("--force", "no working replica while carol is away")]:
        said = site.attempt("alice", f"pengine cluster roll {words} --node carol -- true")
        site.expect(said.returncode == 1 and reason in said.stdout, said.stdout)
    site.run("alice", "pengine postgresql copy db bob")
    wait_for_redundancy(site)


def loss_during_roll(site):
    slow = "sh -c 'touch /shared/begun; until [ -e /shared/go ]; do sleep 1; done'"
    site.write("roll", f"pengine cluster roll --reboot --node carol -- {slow} >/shared/roll.log 2>&1")
    site.run(
        "bob", "pengine property fencing-action=off; pengine resource cleanup db --wait; systemd-run sh /shared/roll"
    )
    site.wait_for("bob", "test -e /shared/begun")
    at_once(site, "kill", "alice")
    site.wait_for("bob", "grep 'has lost alice' /shared/roll.log")
    site.wait_for("bob", "pengine status | tr -s ' \\n' ' ' | grep 'no primary can be elected without alice, carol'")
    site.run("bob", "pengine status --nagios | grep CRITICAL; touch /shared/go")
    expect_all_rows(site, "after the roll has given its node back")
    site.run("bob", "cat /shared/roll.log; pengine cluster roll --abandon; pengine property fencing-action=reboot")
    at_once(site, "up", "alice")
    wait_for_redundancy(site)


def steps(site):
    follow_the_guide(site, "fence_power", "--metrics=0.0.0.0:9664")
    with site.power_switch():
        for step in [empty_replica, loss_during_roll]:
            step(site)
