"""A primary that loses power rejoins without a command, ten times in a row."""

import time

from database import at_once, expect_all_rows, follow_the_guide, primary, wait_for_redundancy

PROCESS = "head -1 /var/lib/postgresql/17/main/postmaster.pid"


def power_loss(site):
    former, fenced, began = primary(site), site.fenced(), time.monotonic()
    at_once(site, "kill", former)
    successor = primary(site)
    process = site.run(successor, PROCESS)
    wait_for_redundancy(site)
    print(f"all nodes replicate after {time.monotonic() - began:.0f} s")
    expect_all_rows(site, "after a failover")
    site.expect(site.fenced() == [*fenced, former], f"fenced: {site.fenced()}")
    site.expect(site.run(successor, PROCESS) == process, "the former primary has disturbed its successor")
    site.run(former, "! journalctl --boot --unit pengined | grep 'db_promote_0.*failed'")
    site.run(former, "test ! -e /var/lib/postgresql/17/main.pengine-old")


def crash(site):
    leader, fenced = primary(site), site.fenced()
    site.run(leader, f"pengine resource cleanup db --wait; sleep 2; kill -9 $({PROCESS})")
    site.wait_for(leader, "pengine status | grep 'monitor of db'")
    expect_all_rows(site, "after a crash of the server")
    wait_for_redundancy(site)
    site.expect(site.fenced() == fenced, f"fenced: {site.fenced()}")


def steps(site):
    follow_the_guide(site, "fence_power")
    with site.power_switch():
        for _ in range(10):
            power_loss(site)
        crash(site)
