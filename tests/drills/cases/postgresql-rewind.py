"""A rewind keeps the discarded commits and the node's name, and a forgotten slot keeps no WAL.

Situation: a client's wait for the replicas is cancelled, so PostgreSQL reports a success. The primary loses power. Its
successor has a primary_conninfo from ALTER SYSTEM. Later a primary with a backup tool's slot is switched over.
Right result: the WAL of that commit is kept, and the status names it. Each replica has its own name. The slot is given
up.
Rules: PG-7, PG-10.
"""

from rig import postgresql
from rig.postgresql import DATA, PSQL, Database, config

NEEDS = postgresql.NEEDS
NOT_UNDER_PACEMAKER = postgresql.NOT_UNDER_PACEMAKER
SECONDS = 60
CONFIG = config(3)
CANCEL = """select pg_sleep(2);
select pg_cancel_backend(pid) from pg_stat_activity where wait_event = 'SyncRep' and application_name = 'impatient';
"""


def steps(c):
    database = Database(c)
    database.create()
    database.block_replication("n1")
    c.write("cancel.sql", CANCEL)
    c.launch("n1", "timeout", f"{PSQL} -f /srv/cancel.sql")
    database.sql("n1", "set application_name = impatient; insert into bulk values ('precious-row')")
    c.may_fence("n1")
    c.power_off("n1")
    database.await_writes()
    primary = database.primary()
    database.sql(primary, "alter system set primary_conninfo = 'host=192.0.2.9 application_name=other'")
    database.boot("n1")
    database.await_redundancy()
    database.judge("after the rewind")
    c.expect(c.attempt("n1", f"ls -d {DATA}.pengine-old").status, "n1 was copied, and not rewound")
    c.run("n1", f"grep -rq precious-row {DATA}.pengine/discarded")
    database.await_status(f"{DATA}.pengine/discarded")

    c.may_fence()
    database.sql(primary, "select pg_create_physical_replication_slot('backup', true)")
    c.run("n1", "pengine resource move db n1 --promoted --wait; pengine resource clear db")
    database.await_redundancy()
    for _ in range(6):
        database.write_wal("n1", 20)
        database.sql("n1", "checkpoint")
        c.watch(1)
        database.sql(primary, "checkpoint")
    size = int(c.run(primary, f"du -sm {DATA}/pg_wal").split()[0])
    c.expect(size < 100, f"the former primary keeps {size} MB of WAL")
