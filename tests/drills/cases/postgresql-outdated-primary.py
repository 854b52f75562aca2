"""A former primary with a long tail loses against a replica that has the commits of its successor.

Situation: n1 writes 5 MB that nobody receives, and loses power. Its successor acknowledges rows, and fails before any
checkpoint. n1 boots. Later a new primary fails before its first record has left it.
Right result: each acknowledged row is there, no timeline number is used twice, and all nodes follow in the end.
Rules: PG-2, PG-3, PG-7.
"""

from rig import postgresql
from rig.postgresql import Database, config

NEEDS = postgresql.NEEDS
NOT_UNDER_PACEMAKER = postgresql.NOT_UNDER_PACEMAKER
SECONDS = 80
CONFIG = config(3)
TIMELINE = "select left(pg_walfile_name(pg_current_wal_lsn()), 8)"


def steps(c):
    database = Database(c)
    database.create()
    database.block_replication("n1")
    database.write_wal("n1", 5)
    c.may_fence(*c.nodes)
    c.power_off("n1")
    database.await_writes()
    second = database.primary()
    c.power_off(second)
    database.boot("n1")
    database.judge("after the former primary has met the replica")
    c.expect(database.primary() != "n1", "the outdated n1 is the primary")
    database.boot(second)
    database.await_redundancy()

    former, replicas = database.primary(), database.replicas()
    for node in replicas:
        database.block_replication(node)
    c.power_off(former)
    brief = database.primary()
    used = database.sql(brief, TIMELINE)
    c.power_off(brief)
    database.block_replication(next(filter(c.is_on, replicas)), is_blocked=False)
    database.boot(former)
    database.judge("after a primary that nobody has followed")
    c.expect(database.sql(database.primary(), TIMELINE) > used, f"the timeline {used} is used again")
    database.boot(brief)
    database.await_redundancy()
