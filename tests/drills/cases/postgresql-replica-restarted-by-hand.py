"""A replica that was restarted with Debian's tool follows again.

Situation: during a maintenance, an administrator runs 'pg_ctlcluster restart' on a replica. The maintenance ends.
Right result: the agent restarts the server with its own settings, or the status names the cause.
Rules: PG-6, PG-10.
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
    c.run("n1", "pengine resource maintenance db-clone on --wait")
    c.run("n3", f"cd /; pg_ctlcluster {VERSION} main restart")
    c.run("n1", "pengine resource maintenance db-clone off")
    if not c.happens(database.is_redundant, within=25):
        status = " ".join(database.status().split())
        c.expect("outside the cluster" in status, f"n3 doesn't follow, and no cause is named: {status}")
