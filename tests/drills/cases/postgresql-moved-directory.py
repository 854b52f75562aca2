"""A server whose data directory is renamed is still stopped.

Situation: an administrator moves the data directory of a running replica aside, to get a fresh copy. Later the node is
put in standby.
Right result: the old server ends, so it confirms no commit for an instance that is stopped.
Rules: PG-8, PG-9.
"""

from rig import postgresql
from rig.postgresql import DATA, Database, config

NEEDS = postgresql.NEEDS
NOT_UNDER_PACEMAKER = postgresql.NOT_UNDER_PACEMAKER
SECONDS = 60
CONFIG = config(3)


def steps(c):
    database = Database(c)
    database.create()
    c.run("n3", f"mv {DATA} {DATA}.aside")
    c.watch(15)
    database.status()
    c.run("n1", "pengine node standby n3 --wait")
    c.watch(2)
    senders = database.sql("n1", "select application_name, sync_state from pg_stat_replication")
    c.expect(len(senders.splitlines()) == 1, f"n3 is stopped, but its server still confirms commits: {senders}")
    c.run("n1", "pengine node online n3")
    database.await_redundancy()
