"""One of two nodes goes on alone only if it has every commit.

Situation: the replica loses power, and the primary commits alone. Then that loses power, too, and the outdated node
boots first, with a vote from the administrator. Later the primary crashes with a tail, and its node fails.
Right result: the outdated node is not promoted, and the status says why. Otherwise the survivor takes over.
Rules: PG-11, PG-12.
"""

from rig import postgresql
from rig.postgresql import Database, config

NEEDS = postgresql.NEEDS
NOT_UNDER_PACEMAKER = postgresql.NOT_UNDER_PACEMAKER
NODES = 2
SECONDS = 90
CONFIG = config(2)


def steps(c):
    database = Database(c)
    database.create()
    c.may_fence("n2")
    c.power_off("n2")
    c.watch(1)
    database.judge("without the replica")
    c.may_fence("n1")
    c.power_off("n1")
    database.boot("n2")
    c.run("n2", "corosync-cmapctl -s quorum.cancel_wait_for_all u8 1")
    database.await_status("no primary can be elected without n1")
    c.expect(not database.primaries(), "the outdated node is promoted")
    database.boot("n1")
    database.await_redundancy()
    database.judge("after the cold start")

    c.may_fence()
    former = database.primary()
    database.block_replication(former)
    database.write_wal(former, 1)
    database.kill_server(former)
    c.wait(lambda: set(database.primaries()) - {former}, "the replica doesn't take over from a crashed primary")
    database.block_replication(former, is_blocked=False)
    database.await_redundancy()

    former = database.primary()
    c.may_fence(former)
    c.power_off(former)
    database.judge("after the loss of the primary")
    database.boot(former)
    database.await_redundancy()

    c.may_fence()
    database.block_replication(database.primary())
    c.watch(1)
    database.judge("while only the replication is cut")
