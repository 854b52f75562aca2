"""Two instances that have each gone on alone don't take each other for relatives.

Situation: n1 goes on alone and acknowledges rows. It is stopped, and n3, which has not heard of that, goes on alone.
Then n1 returns.
Right result: n1 keeps its data, and the status asks for a copy.
Rules: PG-13.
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
    c.run("n1", "pengine node standby n2 --wait; pengine node standby n3 --wait")
    c.run("n1", "pengine postgresql go-on-alone db n1 --yes")
    database.await_writes()
    database.sql("n1", "create table only_on_n1 as select 7")
    c.run("n1", "pengine node standby n1 --wait; pengine node online n3")
    c.run("n1", "pengine postgresql go-on-alone db n3 --yes --force")
    database.await_writes()
    c.run("n1", "pengine node online n1")

    def is_asked():
        return "postgresql copy db n1" in " ".join(database.status().split())

    c.happens(lambda: is_asked() or database.is_redundant("n1", "n3"), within=30)
    left = c.run("n1", f"ls -d {DATA}* {DATA}.pengine/*")
    c.expect(is_asked(), f"n1 has lost acknowledged commits without a command: {left} {database.status()}")
