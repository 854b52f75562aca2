"""A typing error in the parameter user fences no node.

Situation: the parameter is set to a user that doesn't exist, and is corrected later.
Right result: the starts fail, each stop succeeds, and the database returns after a cleanup.
Rules: PG-9.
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
    c.run("n1", "pengine resource param db user=postgress")
    c.watch(15)
    c.run("n1", "pengine resource param db user=postgres; pengine resource cleanup db")
    database.await_redundancy()
    database.judge("after the correction")
