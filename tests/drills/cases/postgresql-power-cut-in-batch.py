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
TOKEN = 3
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
    logs = "".join(c.run(node, f"cat {LOG}") for node in ("n2", "n3"))
    c.expect("not yet accepting" in logs or "not accepting" in logs, "the standbys have accepted sessions")
    database.boot("n1")
    database.await_redundancy()
