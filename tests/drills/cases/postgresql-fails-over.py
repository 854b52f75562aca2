"""PostgreSQL fails over without losing a commit, and only a machine without power is fenced.

Situation: the database is made as in the guide. The primary is switched over, crashes, freezes, and loses power.
Right result: each time another replica takes over, with the address, and the former primary follows it. The status
names a crash and a hang as failures.
Rules: PG-1 to PG-9, NODE-74, NODE-87.
"""

from rig import postgresql
from rig.postgresql import ADDRESS, Database, config

NEEDS = postgresql.NEEDS
NOT_UNDER_PACEMAKER = postgresql.NOT_UNDER_PACEMAKER
SECONDS = 60
CONFIG = config(3)


def check(c, node, path):
    return c.ask(node, f"curl --silent http://127.0.0.1:9664/{path}").output


def steps(c):
    database = Database(c, options="--metrics 9664")
    database.create(options=f"--address {ADDRESS}/24")
    c.expect("no problems" in database.status(), f"a new database has a problem: {database.status()}")
    answers = [check(c, node, "replica/db") == "yes" for node in c.nodes]
    c.expect(answers == [False, True, True], f"/replica/db answers {answers}")
    c.wait(
        lambda: 'replica_lag_bytes{resource="db",node="n2"}' in check(c, c.coordinator_first()[0], "metrics"),
        "no lag in the metrics",
    )

    faults = {
        "a switchover": lambda node: c.run(
            node, "pengine resource move db --promoted --wait; pengine resource clear db"
        ),
        "a crash": database.kill_server,
        "a frozen server": lambda node: database.kill_server(node, "STOP"),
    }
    for name, fault in faults.items():
        former = database.primary()
        fault(former)
        c.wait(lambda former=former: set(database.primaries()) - {former}, f"no replica takes over after {name}")
        database.await_redundancy()
        database.judge(f"after {name}")
        c.expect(f"{ADDRESS}/" in c.run(database.primary(), "ip address"), f"the address doesn't follow after {name}")
        status = database.status()
        c.expect(("monitor of db" in status) == (name != "a switchover"), f"the status after {name} is: {status}")
        c.run(former, "pengine resource cleanup db --wait")

    former = database.primary()
    c.may_fence(former)
    c.power_off(former)
    database.judge("after a power loss")
    database.boot(former)
    database.await_redundancy()
