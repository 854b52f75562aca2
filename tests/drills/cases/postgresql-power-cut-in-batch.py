"""The database returns after a power cut during a job with many subtransactions.

Situation: a transaction with 200 subtransactions spans a checkpoint, so no standby can accept sessions after a restart.
All machines lose power, and only the two replicas boot.
Right result: they elect one of them without SQL, with each acknowledged row.
Rules: PG-4, PG-6.
"""

from rig import postgresql
from rig.postgresql import LOG, PSQL, Database, config

NEEDS = postgresql.NEEDS
NOT_UNDER_PACEMAKER = postgresql.NOT_UNDER_PACEMAKER
SECONDS = 60
CONFIG = config(3)
BATCH = """begin;
do $$ begin for number in 1..200 loop
    begin insert into bulk values ('job'); exception when others then null; end;
end loop; end $$;
select pg_sleep(600);
"""


def steps(c):
    database = Database(c)
    database.create()
    c.write("batch.sql", BATCH)
    c.launch("n1", "batch", f"{PSQL} -f /srv/batch.sql")
    c.watch(3)
    for node in c.nodes:
        database.sql(node, "checkpoint")
        c.watch(1)
    c.may_fence("n1")
    c.power_off(*c.nodes)
    database.boot("n2", "n3")
    database.judge("after the power cut")
    since_boot = c.run(database.primary(), f"cat {LOG}").rpartition("starting PostgreSQL")[2]
    c.expect("read-only connections" not in since_boot, "the standby has accepted sessions before its promotion")
    database.boot("n1")
    database.await_redundancy()
