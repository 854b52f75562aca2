"""The PostgreSQL guide's cluster loses no acknowledged row when several nodes lose power while a replica lags."""

from database import (
    ALL,
    LOCAL,
    at_once,
    expect_all_rows,
    follow_the_guide,
    hold_back_a_replica,
    primary,
    wait_for_redundancy,
)


def steps(site):
    follow_the_guide(site, "fence_note")
    encrypted = site.run("alice", f"{LOCAL} -c 'select ssl from pg_stat_replication join pg_stat_ssl using (pid)'")
    site.expect(encrypted.split() == ["t", "t"], "a replica doesn't use TLS")

    lagging, current = hold_back_a_replica(site)
    at_once(site, "kill", *ALL)
    at_once(site, "up", lagging, current)
    expect_all_rows(site, "without the former primary")
    site.expect(primary(site) == current, "the replica that lags is the primary")

    at_once(site, "kill", lagging, current)
    at_once(site, "up", "alice")
    site.wait_for("alice", "pengine crm_mon -1 | grep 'Online: . alice'")
    at_once(site, "up", lagging)
    expect_all_rows(site, "after the former primary has booted first")
    at_once(site, "up", current)
    wait_for_redundancy(site)
    expect_all_rows(site, "after all have rejoined")
