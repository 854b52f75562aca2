"""A recovery to a point in time crosses several elections, and a timeline number that was skipped.

Situation: the archive command refuses a name that it has. After a backup, the archive is down for a while, and the
primary loses power with segments that it has not archived. Later a primary fails before anybody has followed it, and
another is switched over.
Right result: the archiver is not stuck, and a recovery from the backup has all rows up to its target, and no later one.
Rules: PG-14.
"""

from pathlib import Path

from rig import postgresql
from rig.postgresql import AS_POSTGRES, BIN, DATA, PSQL, Database, config

NEEDS = postgresql.NEEDS
NOT_UNDER_PACEMAKER = postgresql.NOT_UNDER_PACEMAKER
SECONDS = 100
CONFIG = config(3)
ARCHIVING = """archive_mode = on
archive_command = 'test ! -e /srv/archive/down && test ! -e /srv/archive/%f && cp %p /srv/archive/%f'
"""
RECOVERY = """port = 5433
unix_socket_directories = '/run/postgresql'
restore_command = 'cp /srv/archive/%f %p'
recovery_target_time = '{target}'
"""


def steps(c):
    Path("/srv/archive").mkdir()
    Path("/srv/archive").chmod(0o777)
    database = Database(c, settings=ARCHIVING)
    database.create()
    c.run("n1", f"cd /; {AS_POSTGRES} {BIN}/pg_basebackup -h /run/postgresql -c fast -X none -D /srv/archive/backup")
    c.write("archive/down", "")
    database.write_wal("n1", 5)
    database.await_writes()
    c.may_fence(*c.nodes)
    c.power_off("n1")
    database.await_writes()
    database.boot("n1")
    database.await_redundancy()

    former, replicas = database.primary(), database.replicas()
    for node in replicas:
        database.block_replication(node)
    c.power_off(former)
    brief = database.primary()
    c.power_off(brief)
    Path("/srv/archive/down").unlink()
    database.block_replication(next(filter(c.is_on, replicas)), is_blocked=False)
    database.boot(former)
    database.await_writes()
    database.boot(brief)
    database.await_redundancy()
    c.run("n1", "pengine resource move db --promoted --wait; pengine resource clear db")
    database.await_redundancy()

    primary, wanted = database.primary(), {row.id for row in database.acknowledged()}
    target = database.sql(primary, "select clock_timestamp()")
    database.sql(primary, "insert into bulk values ('too late')")

    def is_archived():
        database.sql(primary, "select pg_switch_wal()")
        c.watch(2)
        return not c.run(primary, f"ls {DATA}/pg_wal/archive_status | grep -v '.done$' || :")

    c.wait(is_archived, "the archiver is stuck", within=120)
    c.expect("No ancestor" in c.run("n1", "cat /srv/archive/*.history"), "no timeline number was skipped")
    c.write("archive/backup/postgresql.conf", RECOVERY.format(target=target))
    c.write("archive/backup/pg_hba.conf", "local all all trust\n")
    c.write("archive/backup/recovery.signal", "")
    c.run("n1", "chown -R postgres /srv/archive/backup")
    c.run("n1", f"cd /; {AS_POSTGRES} {BIN}/pg_ctl -D /srv/archive/backup -l /var/log/postgresql/recovery.log start")
    ask = f"cd /; {PSQL} -p 5433 -c"
    c.wait(lambda: c.run("n1", f"{ask} 'select pg_get_wal_replay_pause_state()'") == "paused", "it misses the target")
    lost = wanted - set(c.run("n1", f"{ask} 'select id from rows'").split())
    c.expect(not lost, f"the recovered database lacks {len(lost)} of {len(wanted)} rows")
    c.expect(not c.run("n1", f"{ask} 'table bulk'"), "the recovery has passed its target")
