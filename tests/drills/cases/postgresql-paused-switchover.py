"""Replicas whose replay is paused take over from a primary that is stopped in order.

Situation: somebody has called pg_wal_replay_pause() on both replicas. The primary is put in standby.
Right result: a replica is promoted with each row, or the status names the pause.
Rules: PG-3, PG-4.
"""

from rig import postgresql
from rig.postgresql import Database, config

NEEDS = postgresql.NEEDS
NOT_UNDER_PACEMAKER = postgresql.NOT_UNDER_PACEMAKER
SECONDS = 60
CONFIG = config(3)


def steps(c):
    database = Database(c)
    database.create()
    for node in ("n2", "n3"):
        database.sql(node, "select pg_wal_replay_pause()")
    database.await_writes()
    c.run("n1", "pengine node standby n1")
    if not c.happens(lambda: set(database.primaries()) - {"n1"}, within=35):
        c.expect("pause" in database.status(), f"no primary, and no cause: {database.status()}")
        database.sql("n2", "select pg_wal_replay_resume()")
    database.judge("after the switchover")
