"""All nodes lose power, and boot in each order: while a replica lags, right after a failover, and during a rewind."""

from itertools import permutations

from database import (
    ALL,
    LOCAL,
    at_once,
    block_replication,
    expect_all_rows,
    follow_the_guide,
    hold_back_a_replica,
    primary,
    wait_for_redundancy,
    wait_for_writes,
)

REWIND = "/usr/lib/postgresql/17/bin/pg_rewind"
# Once, it destroys a part of the data and hangs, which is the worst that an interrupted rewind can leave.
HANGING_REWIND = f"""cp {REWIND} {REWIND}.real; cat >{REWIND} <<'END'
#!/bin/sh
rm /var/lib/postgresql/hang 2>/dev/null || exec {REWIND}.real "$@"
rm -r /var/lib/postgresql/17/main/base
exec sleep 1000
END"""


def while_lagging(site):
    return [primary(site), *hold_back_a_replica(site)]


def after_failover(site):
    """The replica that lags has not heard of the new timeline."""
    roles = while_lagging(site)
    at_once(site, "kill", roles[0])
    site.expect(primary(site) == roles[2], "the replica that lags was promoted")
    return roles


def during_rewind(site):
    former = primary(site)
    site.run(former, "touch /var/lib/postgresql/hang; ip rule add ipproto tcp sport 5432 blackhole")
    site.run(former, f"{LOCAL} -c \"select pg_logical_emit_message(false, 'tail', repeat('x', 100000))\"; sleep 1")
    at_once(site, "kill", former)
    successor = primary(site)
    at_once(site, "up", former)
    site.wait_for(former, "pgrep --full --exact 'sleep 1000'")
    wait_for_writes(site, "during a rewind")
    (replica,) = set(ALL) - {former, successor}
    block_replication(site, replica)
    return [former, replica, successor]


def steps(site):
    follow_the_guide(site, "fence_note")
    for name in ALL:
        site.run(name, HANGING_REWIND)
    for order in permutations(range(3)):
        for situation in [while_lagging, after_failover, during_rewind]:
            roles = situation(site)
            at_once(site, "kill", *ALL)
            for role in order:
                at_once(site, "up", roles[role])
                site.wait_for(roles[role], f"pengine crm_mon -1 | grep 'Online: .*{roles[role]}'")
            wait_for_redundancy(site)
            expect_all_rows(site, f"after {situation.__name__} and the order {order}")
