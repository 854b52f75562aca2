"""A copy that can't be made doesn't cost a healthy replica.

Situation: a copy is asked for on a replica that streams, and has no room for a second database.
Right result: the command fails and says why. The replica streams on.
Rules: PG-8.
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
    database.fill_disk("n3")
    c.run("n3", "truncate --size=-110M /var/lib/postgresql/filler")
    database.await_redundancy()
    status, output = c.attempt("n1", "timeout 30 pengine postgresql copy db n3")
    c.expect(status and "free space" in output, f"the command doesn't name the cause: {output}")
    if not c.happens(database.is_redundant, within=20):
        c.expect(False, f"the intact replica no longer follows: {database.status()}")
