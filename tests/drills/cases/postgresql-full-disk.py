"""A full disk on the primary costs a failover, and no fencing.

Situation: the primary's disk fills up slowly, and later that of its successor at once, so that the server panics.
Right result: a replica takes over each time, and the status names the disk. With room, the instance follows again.
Rules: PG-5, PG-9.
"""

from rig import postgresql
from rig.postgresql import LOG, PSQL, Database, config

NEEDS = postgresql.NEEDS
NOT_UNDER_PACEMAKER = postgresql.NOT_UNDER_PACEMAKER
SECONDS = 60
CONFIG = config(3)


def steps(c):
    database = Database(c)
    database.create()
    free = "$(df --output=avail /var/lib/postgresql | tail -n 1)"
    c.run("n1", f"fallocate --length $(({free} - 30000))K /var/lib/postgresql/filler")
    c.wait(lambda: set(database.primaries()) - {"n1"}, "a primary that is short of room doesn't give way")
    database.await_status("less than 64 MB are free")
    database.free_disk("n1")
    database.await_redundancy()

    former = database.primary()
    panic = "select pg_logical_emit_message(false, 'a', repeat('x', 1 << 20)) from generate_series(1, 100)"
    # The daemon stands still meanwhile, or the agent would give way in time.
    daemon = "$(cat /run/drill/daemon.pid)"
    fill = "cat /dev/zero >/var/lib/postgresql/filler"
    c.run(former, f'cd /; kill -STOP {daemon}; {fill}; {PSQL} -c "{panic}"; kill -CONT {daemon}')
    c.run(former, f"grep -q PANIC {LOG}")
    database.judge("after the panic")
    c.expect(database.primary() != former, "the node with the full disk is the primary")
    database.await_status("less than 64 MB are free")
    database.free_disk(former)
    database.await_redundancy()
