"""A replica that turns the agent away is named, and doesn't hold up a failover.

Situation: pg_hba.conf on n2 asks the local superuser for a password. Then the primary goes into standby.
Right result: the status names the refusal beforehand. n2 votes, and n3 takes over.
Rules: PG-5, PG-6.
"""

from rig import postgresql
from rig.postgresql import CONFIGURATION, Database, config

NEEDS = postgresql.NEEDS
NOT_UNDER_PACEMAKER = postgresql.NOT_UNDER_PACEMAKER
SECONDS = 60
CONFIG = config(3)


def steps(c):
    database = Database(c)
    database.create()
    c.run("n2", f"sed -i '1i local all postgres scram-sha-256' {CONFIGURATION}/pg_hba.conf")
    database.kill_server("n2", "HUP")
    database.await_status("its server runs, but turns the agent away")
    c.run("n1", "pengine node standby n1 --wait")
    database.judge("after the switchover")
    c.expect(database.primary() == "n3", "the server that refuses the agent is the primary")
