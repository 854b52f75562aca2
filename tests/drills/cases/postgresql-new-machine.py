"""A replaced machine gets the database with one command, and the password can be changed.

Situation: n3 is reinstalled, without the site's higher max_connections. Then the password is changed, and n3 becomes
the primary. Last, n1 is removed from the cluster, and n2 is stopped.
Right result: no running node is fenced. The status names the command. The two remaining nodes count as a pair.
Rules: PG-8, PG-10, PG-11.
"""

from rig import postgresql
from rig.postgresql import DATA, Database, config

NEEDS = postgresql.NEEDS
NOT_UNDER_PACEMAKER = postgresql.NOT_UNDER_PACEMAKER
SECONDS = 80
CONFIG = config(3)


def steps(c):
    database = Database(c, settings="max_connections = 200\n")
    database.create()
    c.run("n1", "pengine node standby n3 --wait")
    c.write("site.conf", c.read("site.conf").replace("200", "100"))
    database.install("n3")
    c.run("n1", "pengine node online n3")
    database.await_status("pengine postgresql copy db n3")
    c.run("n3", "pengine postgresql copy db n3")
    database.await_redundancy()
    database.await_status("pengine postgresql set db max_connections=200")

    old = c.run("n3", f"cat {DATA}.pengine/pgpass")
    c.run("n2", "pengine postgresql password db")
    c.expect(c.run("n3", f"cat {DATA}.pengine/pgpass") != old, "the password has stayed")
    c.run("n1", "pengine resource move db n3 --promoted --wait; pengine resource clear db")
    database.await_redundancy()
    database.judge("on the new machine")

    c.stop_daemon("n1")
    c.run("n1", "corosync-cfgtool -H")
    c.power_off("n1")
    c.unlist("n1")
    c.run("n2", "corosync-cfgtool -R; sleep 2; pengine configure delete n1")
    c.watch(5)
    c.run("n3", "pengine node standby n2 --wait")
    database.judge("with one of two members")
