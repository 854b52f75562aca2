"""A limit that is raised on one node, or on all, costs no replica.

Situation: ALTER SYSTEM raises max_connections on the primary, which is restarted, and later loses power. Then the
setting is raised and lowered for all nodes, and wrong ones are tried.
Right result: the replicas keep following, and the status names the difference. No running node is fenced.
Rules: PG-10.
"""

from rig import postgresql
from rig.postgresql import DATA, VERSION, Database, config

NEEDS = postgresql.NEEDS
NOT_UNDER_PACEMAKER = postgresql.NOT_UNDER_PACEMAKER
SECONDS = 90
CONFIG = config(3)


def restart_all(c, database):
    for node in [*database.replicas(), database.primary()]:
        c.run(node, f"pengine resource restart db {node} --wait")
        database.await_redundancy()


def steps(c):
    database = Database(c)
    database.create()
    database.sql("n1", "alter system set max_connections = 200")
    c.run("n1", "pengine resource restart db n1 --wait")
    database.await_redundancy()
    c.run("n1", "pengine resource move db n1 --promoted --wait; pengine resource clear db")
    database.await_status("max_connections is 100 here, but 200 on the primary")
    database.await_redundancy()
    c.may_fence("n1")
    c.power_off("n1")
    database.judge("after the loss of the primary with the higher limit")
    c.may_fence()
    database.boot("n1")
    database.await_redundancy()

    for node in c.nodes:
        database.sql(node, "alter system set work_mem = '8MB'")
    refusals = {
        "max_connections=many": "invalid value",
        "no_such_setting=1": 'settings: unrecognized configuration parameter "no_such_setting"',
        "hot_standby=off": "its own value",
        "wal_level=minimal": "wal_level",
        "work_mem=lots": "invalid value",
        "shared_preload_libraries=misspelt": "misspelt",
        "max_connections=2": "reserved_connections",
        "shared_buffers=7TB": "shared memory",
    }
    for wrong, reason in refusals.items():
        output = " ".join(c.attempt("n2", f"pengine postgresql set db {wrong}").output.split())
        is_plain = reason in output and "trial.conf" not in output
        c.expect("nothing was changed" in output and is_plain, f"{wrong} is not refused plainly: {output}")
    c.expect("No restart" in c.run("n2", "pengine postgresql set db work_mem=5MB"), "work_mem needs a restart")
    c.wait(lambda: all(database.sql(node, "show work_mem") == "5MB" for node in c.nodes), "work_mem is not set")
    for value in ("150", "60"):
        c.expect("restart db" in c.run("n2", f"pengine postgresql set db max_connections={value}"), "no restart is due")
        database.await_status("needs a restart")
        restart_all(c, database)
        found = database.sql(database.primary(), "show max_connections")
        c.expect(found == value, f"the primary has max_connections={found} instead of {value}")
    database.judge("after the restarts")

    primary = database.primary()
    c.run(primary, "pengine resource stop db-clone --wait && pengine configure delete db-clone db")
    c.run(primary, f"cd /; rm {DATA}/standby.signal; pg_ctlcluster {VERSION} main start")
    database.judge("on a single server")
