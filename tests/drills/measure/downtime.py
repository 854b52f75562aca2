"""Measures the downtime after the crash of a process and after a standby.

The trace gets lines "# figure NAME SECONDS". The agent of `web` takes no time, so its figures are the cluster's own.
nginx and PostgreSQL run under Debian's agents, and have returned when these have started them.
"""

import random
import statistics
from glob import glob

from rig import server
from rig.trace import record

BIN = max(glob("/usr/lib/postgresql/*/bin"), default="/usr/lib/postgresql/VERSION/bin")
DATA = "/var/lib/database"
NEEDS = [f"{BIN}/initdb", "nginx"]
SECONDS = 300
CRASHES = 6


def traced(agent):
    return f"""#!/bin/sh
/usr/lib/ocf/resource.d/heartbeat/{agent} "$1" || exit
read -r now _ </proc/uptime
[ "$1" != start ] || echo "$now $(cat /run/drill/name) $OCF_RESOURCE_INSTANCE serves" >>/srv/trace
"""


AGENTS = {**server.AGENTS, "Nginx": traced("nginx"), "Postgres": traced("pgsql")}
CONFIG = f"""
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive disk ocf:drill:Trace op monitor interval=10s
primitive address ocf:drill:Trace op monitor interval=10s
primitive web ocf:drill:Server op monitor interval=10s
group site disk address web
location site-home site 100: n2
primitive nginx ocf:drill:Nginx params configfile=/srv/nginx.conf op monitor interval=10s meta target-role=Stopped
primitive postgres ocf:drill:Postgres params pgctl={BIN}/pg_ctl psql={BIN}/psql pgdata={DATA} socketdir=/tmp \\
    op monitor interval=10s meta target-role=Stopped
location nginx-home nginx resource-discovery=exclusive inf: n3
location postgres-home postgres resource-discovery=exclusive inf: n3
"""
NGINX = "pid /run/nginx.pid;\nerror_log /var/log/nginx.log;\nevents {}\n"


def time_of(c, ending):
    return float([line for line in c.read("trace").splitlines() if line.endswith(ending)][-1].split()[0])


def downtime(c, node, command, name, where):
    """Seconds from a command on a node until a service has returned."""
    c.mark()
    c.run(node, f'read -r now _ </proc/uptime; echo "$now # begins now" >>/srv/trace; {command}')
    c.wait(f"{where} {name} serves", f"{name} does not return")
    return time_of(c, f" {name} serves") - time_of(c, "# begins now")


def measure_crashes(c, name, node, victims):
    pauses, times = random.Random(1), []
    for _ in range(CRASHES):
        c.watch(pauses.uniform(5, 15))
        # A child may exit by itself once its parent is dead.
        times.append(downtime(c, node, f"kill -KILL {victims} || true", name, node))
        c.run(node, f"crm_resource --cleanup --resource {name}")
    record(f"# figure crash-of-{name} {statistics.mean(times):.3f}")


def steps(c):
    c.write("nginx.conf", NGINX)
    c.start(address="n2")
    measure_crashes(c, "web", "n2", "$(cat /run/web.pid)")

    moves = []
    for state, where in [("on", "n[13]"), ("off", "n2")] * 3:
        c.settle()
        moves.append(downtime(c, "n1", f"crm_attribute --node n2 --name standby --update {state}", "web", where))
    record(f"# figure standby {statistics.median(moves):.2f}")

    c.run("n3", f"install -d -o postgres {DATA} && install -d /var/lib/nginx /var/log/nginx")
    c.run("n3", f"cd /; setpriv --reuid postgres --regid postgres --init-groups {BIN}/initdb --no-sync {DATA}")
    c.write("settings.conf", "unix_socket_directories = '/tmp'\nshared_buffers = 16MB\nfsync = off\n")
    c.run("n3", f"cat /srv/settings.conf >>{DATA}/postgresql.conf")
    for name, file in [("nginx", "/run/nginx.pid"), ("postgres", f"{DATA}/postmaster.pid")]:
        c.run("n3", f"crm_resource --resource {name} --meta --delete-parameter target-role")
        c.wait(f"n3 {name} serves", f"{name} does not start")
        measure_crashes(c, name, "n3", f"$(head -1 {file}) $(pgrep --parent $(head -1 {file}))")
