"""Routine work on real servers between two monitors gets nobody fenced, although a failed monitor would (EXEC-33).

The servers run as systemd units, and then under their OCF agents.
"""

import time

from cases.guide import BOTH, ONLINE

MONITOR = "op monitor interval=1h on-fail=fence"
UNITS = {"web": "systemd:nginx", "apache": "systemd:apache2", "db": "systemd:postgresql@{version}-main"}
AGENTS = {
    "web": "ocf:heartbeat:nginx params configfile=/etc/nginx/nginx.conf",
    "apache": "ocf:heartbeat:apache params configfile=/etc/apache2/apache2.conf statusurl=http://localhost:8080/",
    "db": "ocf:heartbeat:pgsql params pgctl=/usr/lib/postgresql/{version}/bin/pg_ctl socketdir=/run/postgresql"
    " pgdata=/var/lib/postgresql/{version}/main config=/etc/postgresql/{version}/main/postgresql.conf",
}
PAGE = "curl --silent --fail --max-time 1 http://192.0.2.8/ >/dev/null"
ALL_SERVE = f"{PAGE} && curl --silent --fail http://localhost:8080/ >/dev/null && pg_isready"
ROTATE = "logrotate --force /etc/logrotate.conf"
CHORES_OF_UNITS = [
    ROTATE,
    "systemctl reload nginx apache2 postgresql@{version}-main",
    "systemctl restart nginx apache2 postgresql@{version}-main",
    # The package of PostgreSQL stops its servers, and doesn't start one whose unit is disabled.
    "apt-get install --yes --quiet --reinstall nginx apache2 postgresql-{version}; "
    "systemctl start postgresql@{version}-main",
]
CHORES_OF_AGENTS = [
    ROTATE,
    "nginx -s stop; sleep 1; nginx",
    "apache2ctl stop; sleep 2; apache2ctl start",
    "pg_ctlcluster --skip-systemctl-redirect {version} main restart",
]
WATCHED = "journalctl --quiet --unit pengined --grep 'waits for the regular monitor' | wc --lines"


def start_cluster(site):
    site.boot(*BOTH)
    site.write_corosync_files()
    site.start_daemons(*BOTH)
    for name in BOTH:
        site.run(
            name, "sed -i 's/80$/8080/; s/:80>/:8080>/' /etc/apache2/{ports.conf,sites-available/000-default.conf}"
        )
    site.wait_for("alice", ONLINE)
    site.run("alice", "pengine configure primitive power stonith:fence_note pcmk_host_list=alice,bob")
    site.run("alice", "pengine configure primitive address IPaddr2 ip=192.0.2.8 cidr_netmask=24")


def run_servers(site, agents, version):
    lines = [f"primitive {name} {agent.format(version=version)} {MONITOR}" for name, agent in agents.items()]
    lines += [f"group site address {' '.join(agents)}", "location home site 100: alice", "op_defaults timeout=90s"]
    site.write("servers.crm", "\n".join(lines) + "\n")
    site.run("alice", "pengine configure load update /shared/servers.crm --wait")


def do_chores(site, chores, version):
    noticed = int(site.run("alice", WATCHED))
    for chore in chores:
        # After a refresh the monitors begin anew, and the daemon watches the present processes.
        site.run("alice", f"pengine resource refresh site --wait; sleep 2; {ALL_SERVE}")
        site.run("alice", chore.format(version=version))
        time.sleep(8)
        site.expect(not site.fenced(), f"{site.fenced()} is fenced after '{chore}'")
        site.run("alice", f"{ALL_SERVE} && pengine status")
    site.expect(int(site.run("alice", WATCHED)) > noticed, "the daemon has noticed none of the restarts")


def steps(site):
    start_cluster(site)
    version = site.run("alice", "ls /usr/lib/postgresql")
    run_servers(site, AGENTS, version)
    do_chores(site, CHORES_OF_AGENTS, version)
    site.run("alice", "pengine resource stop site --wait")
    run_servers(site, UNITS, version)
    site.run("alice", "pengine resource start site --wait")
    do_chores(site, CHORES_OF_UNITS, version)

    # A crash still counts at once, also after a restart that no monitor has seen.
    site.run("alice", "systemctl restart nginx; sleep 8; systemctl kill --signal=KILL nginx")
    site.wait(site.fenced, "the crash of nginx is not noticed")
    site.machines("kill", "alice")
    site.wait_for("bob", ALL_SERVE)
    site.expect(site.fenced() == ["alice"], f"{site.fenced()} were fenced instead of alice")
