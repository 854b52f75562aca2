"""After a recovery to an earlier time, the other instances keep their newer data.

Situation: as in the guide, the database is stopped, n1 is recovered from a backup and promoted by hand, and goes on
alone. The database is started.
Right result: n2 and n3 are not rewound. The status asks for a copy, which keeps their data.
Rules: PG-8, PG-13.
"""

from rig import postgresql
from rig.postgresql import AS_POSTGRES, BIN, DATA, VERSION, Database, config

NEEDS = postgresql.NEEDS
NOT_UNDER_PACEMAKER = postgresql.NOT_UNDER_PACEMAKER
SECONDS = 60
CONFIG = config(3)


def steps(c):
    database = Database(c)
    database.create()
    backup = "/var/lib/postgresql/backup"
    c.run("n1", f"cd /; {AS_POSTGRES} {BIN}/pg_basebackup -h /run/postgresql -c fast -N -D {backup}")
    database.sql("n1", "create table after_backup as select 7")
    c.run("n1", "touch /srv/no-clients; pengine resource stop db-clone --wait")
    c.run("n1", f"rm -r {DATA}; mv {backup} {DATA}; {AS_POSTGRES} touch {DATA}/standby.signal")
    c.run("n1", f"cd /; pg_ctlcluster {VERSION} main start")
    database.sql("n1", "select pg_promote()")
    c.run("n1", f"cd /; pg_ctlcluster {VERSION} main stop")
    c.run("n1", "pengine postgresql go-on-alone db n1 --force --yes; pengine resource start db-clone --wait")

    def is_asked():
        return all(f"postgresql copy db {node}" in " ".join(database.status().split()) for node in ("n2", "n3"))

    c.happens(lambda: is_asked() or database.is_redundant(), within=30)
    c.expect(is_asked(), f"acknowledged commits are discarded without a command: {database.status()}")
    c.run("n1", "pengine postgresql copy db n2")
    c.run("n2", f"ls -d {DATA}.pengine-kept-*/base")
