"""The last instance goes on only at a person's command, and every output says that the database is down until then.

Situation: both replicas are stopped, so commits wait, and the primary goes on alone. Later only a replica is left,
which has missed commits, and goes on alone, too. The others return.
Right result: the status names both situations with the command. The newer data stays until a copy is asked for, and is
then kept.
Rules: PG-13, NODE-73, NODE-88.
"""

from rig import postgresql
from rig.postgresql import DATA, Database, config

NEEDS = postgresql.NEEDS
NOT_UNDER_PACEMAKER = postgresql.NOT_UNDER_PACEMAKER
SECONDS = 90
CONFIG = config(3)


def expect_outage(c):
    metrics = c.run(c.coordinator_first()[0], "curl --silent http://127.0.0.1:9664/metrics")
    c.expect('pengine_resource_outage{resource="db"} 1' in metrics, "the metrics say that the database is up")
    c.expect(c.attempt("n2", "pengine status --nagios").status == 2, "the state is not critical")


def steps(c):
    database = Database(c, options="--metrics 9664")
    database.create()
    status, output = c.attempt("n1", "pengine postgresql go-on-alone db n1 --yes")
    c.expect(status and "enough replicas" in output, f"a healthy primary goes on alone: {output}")
    c.run("n1", "pengine node standby n2 --wait")
    database.await_status("no replica of db can take over now: n2 is in standby")
    forecast = c.attempt("n1", "pengine node standby n3 --dry-run").output
    c.expect("no primary" in forecast, f"the dry run doesn't say that the database would stop serving: {forecast}")
    c.attempt("n1", "pengine node standby n3 --wait")
    database.await_status("commits wait, because too few replicas confirm them")
    expect_outage(c)
    c.expect(c.attempt("n1", "pengine postgresql go-on-alone db n1").status, "it goes on without a confirmation")
    c.run("n1", "pengine postgresql go-on-alone db n1 --yes")
    database.judge("alone")
    c.run("n1", "pengine node online n2; pengine node online n3")
    database.await_redundancy()

    c.run("n1", "pengine node standby n3 --wait")
    database.await_writes()
    c.run("n1", "pengine node standby n2 --wait; pengine node standby n1 --wait; pengine node online n3")
    database.await_status("no primary can be elected without n1, n2")
    expect_outage(c)
    c.expect("master-db=" not in c.attempt("n2", "pengine explain db").output, "explain advises a score by hand")
    status, output = c.attempt("n1", "pengine postgresql go-on-alone db n3 --yes")
    c.expect(status and "newer data" in output, f"the outdated node goes on without a warning: {output}")
    c.run("n1", "pengine postgresql go-on-alone db n3 --yes --force")
    database.await_writes()
    c.run("n1", "pengine node online n1; pengine node online n2")
    database.await_status("pengine postgresql copy db n1")
    for node in ("n1", "n2"):
        c.run("n3", f"pengine postgresql copy db {node}")
        c.run(node, f"ls -d {DATA}.pengine-kept-*/base")
    database.await_redundancy()
