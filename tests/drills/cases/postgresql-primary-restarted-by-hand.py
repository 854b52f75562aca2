"""A primary that was restarted with Debian's tool doesn't acknowledge commits alone.

Situation: during a maintenance, an administrator runs 'pg_ctlcluster restart' on the primary. The server then lacks the
agent's settings. The maintenance ends, and later the primary loses power.
Right result: the agent notices the foreign server, and no row that was acknowledged after the maintenance is lost.
Rules: PG-1, PG-10.
"""

from rig import postgresql
from rig.postgresql import VERSION, Database, config

NEEDS = postgresql.NEEDS
NOT_UNDER_PACEMAKER = postgresql.NOT_UNDER_PACEMAKER
SECONDS = 60
CONFIG = config(3)


def steps(c):
    database = Database(c)
    database.create()
    c.run("n1", "touch /srv/no-clients; pengine resource maintenance db-clone on --wait")
    c.run("n1", f"cd /; pg_ctlcluster {VERSION} main restart")
    c.run("n1", "pengine resource maintenance db-clone off; rm /srv/no-clients")
    c.watch(12)
    database.start_clients(*(node for node in c.nodes if not c.runs(node, "client")))
    database.await_writes()
    primary = database.primary()
    database.sql(primary, "show synchronous_standby_names")
    database.status()
    c.may_fence(primary)
    c.power_off(primary)
    database.judge("after the failover")
