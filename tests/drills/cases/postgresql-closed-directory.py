"""A stop succeeds although the database's user can't reach the data directory.

Situation: a wrong chmod closes the parent of the data directory on a replica. Later that is undone.
Right result: no node is fenced, and the replica follows again after a cleanup.
Rules: PG-9.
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
    c.forbid("n3 fence.*|.* fence .* n3 .*", "a running node is fenced")
    c.run("n3", f"chmod 600 {DATA}/..")
    c.watch(20)
    c.run("n3", f"chmod 755 {DATA}/..; pengine resource cleanup db")
    database.await_redundancy()
