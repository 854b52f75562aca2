"""A replica returns although waiting commits have taken all of the primary's sessions.

Situation: both replicas are in standby. The commits of an ordinary role wait, until no session is left. The replicas
return.
Right result: they stream, and the commits complete.
Rules: PG-7.
"""

import time

from rig import postgresql
from rig.postgresql import PSQL, Database, config

NEEDS = postgresql.NEEDS
NOT_UNDER_PACEMAKER = postgresql.NOT_UNDER_PACEMAKER
SECONDS = 60
CONFIG = config(3)


def steps(c):
    database = Database(c, settings="max_connections = 20\n")
    database.create()
    database.sql("n1", "create role app login; grant insert on bulk to app")
    c.run("n1", f"sed -i '1i local all app trust' {postgresql.CONFIGURATION}/pg_hba.conf")
    database.sql("n1", "select pg_reload_conf()")
    c.run("n1", "pengine node standby n2 --wait; pengine node standby n3 --wait")
    insert = f"""{PSQL} -U app postgres -c "insert into bulk values ('x')" 2>>/srv/refused"""
    c.write("pool.sh", f"cd /; for i in $(seq 25); do {insert} & sleep 0.1; done; wait")
    c.launch("n1", "pool", "sh /srv/pool.sh")
    c.wait(lambda: "slots" in c.read("refused"), "the sessions don't run out")
    c.watch(2)
    c.run("n1", "pengine node online n2; pengine node online n3")
    now = time.time()
    if not c.happens(lambda: database.is_writable(now), within=30):
        c.expect(False, f"the replicas are back, but commits wait: {database.status()}")
