"""The PostgreSQL guide's cluster loses no acknowledged row when several nodes lose power while a replica lags."""

from common import guide_blocks
from database import (
    ADDRESS,
    ALL,
    LOCAL,
    at_once,
    expect_all_rows,
    follow_the_guide,
    hold_back_a_replica,
    wait_for_redundancy,
)


def primary_boots_last(site):
    lagging, current = hold_back_a_replica(site)
    at_once(site, "kill", *ALL)
    at_once(site, "up", lagging, current)
    site.wait_for(current, "pengine crm_mon -1 | grep 'Online: . bob carol'")
    site.wait_for(current, "pengine explain db | grep cancel_wait_for_all")
    at_once(site, "up", "alice")
    expect_all_rows(site, "after the primary has booted last")
    site.expect(not site.fenced(), f"fenced: {site.fenced()}")


def primary_stays_off(site):
    """The replica that lags keeps its power. The administrator stops waiting for the primary."""
    lagging, current = hold_back_a_replica(site)
    at_once(site, "kill", "alice", current)
    site.run(lagging, f"ip route delete unreachable {ADDRESS}")
    site.wait_for(lagging, "! pidof postgres")
    at_once(site, "up", current)
    site.wait_for(current, "pengine crm_mon -1 | grep 'Online: . bob carol'")
    site.run(lagging, guide_blocks("database", "Prepare for a power cut")[-1])
    expect_all_rows(site, "without the primary")
    site.expect(site.fenced() == ["alice"], f"fenced: {site.fenced()}")


def former_primary_comes_first(site):
    # It still has the same score as its successor. This settles the tie in the dangerous way.
    site.run("bob", "pengine node attribute set alice master-db=1002")
    at_once(site, "kill", "bob", "carol")
    at_once(site, "up", "alice")
    site.wait_for("alice", "pengine crm_mon -1 | grep 'Online: . alice'")
    at_once(site, "up", "bob", "carol")
    expect_all_rows(site, "after the former primary has booted first")
    site.expect(site.fenced() == ["alice"], f"fenced: {site.fenced()}")


def steps(site):
    follow_the_guide(site, "fence_note")
    encrypted = site.run("alice", f"{LOCAL} -c 'select ssl from pg_stat_replication join pg_stat_ssl using (pid)'")
    site.expect(encrypted.split() == ["t", "t"], "a replica doesn't use TLS")
    primary_boots_last(site)
    primary_stays_off(site)
    former_primary_comes_first(site)
    wait_for_redundancy(site)
    expect_all_rows(site, "after the former primary has rejoined")
