"""An instance that lacks WAL gets a copy, with its tablespace and its volume for the WAL.

Situation: n1 has the WAL on a volume of its own, and all have a tablespace. n1 fails with a tail, and misses more WAL
than is kept. Then n2 misses as much, and has no room for a second database.
Right result: both follow in the end, and keep one old copy. Until n2 has room, the status says so, and it keeps its
data.
Rules: PG-8.
"""

from rig import postgresql
from rig.postgresql import DATA, Database, config

NEEDS = postgresql.NEEDS
NOT_UNDER_PACEMAKER = postgresql.NOT_UNDER_PACEMAKER
SECONDS = 90
CONFIG = config(3)
WAL = "/var/lib/postgresql/wal"
SPACE = "/var/lib/postgresql/space"


def forget_wal(database):
    for _ in range(3):
        database.write_wal(database.primary(), 25)
        database.sql(database.primary(), "checkpoint")


def steps(c):
    database = Database(c)
    c.run("n1", f"mv {DATA}/pg_wal {WAL} && ln -s {WAL} {DATA}/pg_wal")
    database.create()
    for node in c.nodes:
        c.run(node, f"install -d -o postgres {SPACE}")
    database.sql("n1", f"create tablespace extra location '{SPACE}'; create table placed tablespace extra as select 7")
    database.await_writes()
    database.block_replication("n1")
    database.write_wal("n1", 1)
    c.may_fence("n1")
    c.power_off("n1")
    database.await_writes()
    forget_wal(database)
    database.boot("n1")
    database.await_redundancy()
    c.expect(c.run("n1", f"readlink {DATA}/pg_wal") == WAL, "the WAL has left its volume")
    c.expect(database.sql("n1", "table placed") == "7", "the tablespace is not copied")
    database.await_status(f"{DATA}.pengine-old")

    c.may_fence()
    c.run(
        "n1", "pengine resource move db n1 --promoted --wait; pengine resource clear db; pengine node standby n2 --wait"
    )
    forget_wal(database)
    database.fill_disk("n2")
    c.run("n2", "truncate --size=-100M /var/lib/postgresql/filler; pengine node online n2")
    database.await_status("MB of free space")
    c.expect(c.run("n2", f"ls -d {DATA}*/base") == f"{DATA}/base", "n2 has lost its data, or has half a copy")
    database.free_disk("n2")
    database.await_redundancy()
    c.run("n3", "pengine postgresql copy db n2")
    c.expect(c.run("n2", f"ls -d {DATA}*/base").count("base") == 2, "n2 doesn't have exactly one old copy")
    database.judge("after the copies")
