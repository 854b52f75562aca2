"""A node that is cut off from its storage also stops the clones whose agents check their meta-attributes.

Situation: n2 runs PostgreSQL as the primary under pgsqlms, and an address of a unique clone. It is fenced by a device
that only cuts off storage.
Right result: when its daemon has ended, n2 has neither PostgreSQL nor the address.
Rules: STON-50.
"""

from glob import glob

BIN = max(glob("/usr/lib/postgresql/*/bin"), default="/usr/lib/postgresql/VERSION/bin")
DATA = "/var/lib/database/data"
AS_POSTGRES = f"cd /; setpriv --reuid postgres --regid postgres --init-groups {BIN}"

NOT_UNDER_PACEMAKER = "Pacemaker leaves the resources of a fenced node running"
NEEDS = [f"{BIN}/initdb", "/usr/lib/ocf/resource.d/heartbeat/pgsqlms"]
SECONDS = 60
CONFIG = f"""
node 1: n1
node 2: n2 attributes master-db=1
node 3: n3
primitive disks stonith:fence_drill params pcmk_host_list="n1 n2 n3" cuts=storage meta provides=unfencing
primitive db ocf:heartbeat:pgsqlms params bindir={BIN} pgdata={DATA} pghost=/tmp \\
    op monitor interval=5s role=Promoted op monitor interval=15s role=Unpromoted
clone dbs db meta promotable=true notify=true
location not-installed dbs resource-discovery=never rule -inf: defined #uname
location only-n2 dbs resource-discovery=never rule -inf: #uname ne n2
primitive address ocf:heartbeat:IPaddr2 params ip=192.0.2.8 cidr_netmask=24 unique_clone_address=true
clone addresses address meta globally-unique=true clone-max=1
location address-home addresses 100: n2
property fencing-action=off
"""
SETTINGS = """
unix_socket_directories = '/tmp'
shared_buffers = 16MB
primary_conninfo = 'host=192.0.2.9 application_name=n2'
"""


def running(c):
    found = {
        "PostgreSQL": c.attempt("n2", f"{BIN}/pg_isready --host /tmp").status == 0,
        "the address": "192.0.2.8/" in c.run("n2", "ip -brief -4 address"),
    }
    return [name for name, is_there in found.items() if is_there]


def steps(c):
    c.start()
    c.write("settings.conf", SETTINGS)
    c.run("n2", "install -d -o postgres /var/lib/database")
    c.run("n2", f"{AS_POSTGRES}/initdb --no-sync --wal-segsize=1 {DATA}")
    c.run("n2", f"cat /srv/settings.conf >>{DATA}/postgresql.conf")
    c.admin("n1", "configure delete not-installed")
    is_primary = f"{BIN}/psql -XqAt --host /tmp --username postgres --command 'select not pg_is_in_recovery()'"
    c.wait(lambda: c.watch(1) or c.attempt("n2", is_primary).output == "t", "PostgreSQL is not promoted")
    c.settle()
    c.expect(len(running(c)) == 2, "the address is not on n2")

    c.may_fence("n2")
    c.admin("n1", "node fence n2")
    c.wait("n2 daemon ends 100", "the daemon of n2 does not end", within=120)
    left = running(c)
    c.expect(not left, f"the fenced node still has {' and '.join(left)}")
