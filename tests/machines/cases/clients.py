"""pcs and crmsh are installed beside a running cluster. Each then runs the guide's web service."""

from cases.guide import BOTH, FOLDERS, ONLINE, PAGE, WEB_SERVICE, server

INSTALL = "apt-get install --yes --no-install-recommends"
ADDRESS = "ocf:heartbeat:IPaddr2 {}ip=192.0.2.8 cidr_netmask=24 op monitor interval=10s"
SERVER = "ocf:heartbeat:nginx {}configfile=/srv/web/nginx.conf op monitor interval=10s"
COMMANDS = {
    "pcs": [
        f"pcs resource create ip {ADDRESS.format('')}; pcs resource create nginx {SERVER.format('')}",
        "pcs resource group add site ip nginx; pcs resource defaults update resource-stickiness=100",
        "pcs resource move site {}",
        "pcs status; pcs resource delete site",
    ],
    "crm": [
        f"crm configure primitive ip {ADDRESS.format('params ')}; "
        f"crm configure primitive nginx {SERVER.format('params ')}",
        "crm configure group site ip nginx",
        "crm --wait resource move site {}",
        "crm status; crm --wait resource stop site; crm configure delete site ip nginx",
    ],
}


def start_cluster(site):
    site.boot(*BOTH)
    for name in BOTH:
        site.run(name, "dpkg --purge pacemaker pacemaker-cli-utils resource-agents-paf sbd >/dev/null")
        site.run(name, FOLDERS)
    site.write_corosync_files()
    site.start_daemons(*BOTH)
    site.wait_for("alice", ONLINE)
    site.run("alice", WEB_SERVICE)
    site.run("alice", "pengine configure primitive power stonith:fence_note pcmk_host_list=alice,bob")
    site.run("alice", "pengine property fencing-enabled=true --wait")
    site.wait_for("bob", PAGE)


def install_clients(site):
    def processes():
        return [server(site)] + [site.run(name, "pidof pengined corosync") for name in BOTH]

    before = processes()
    # Without our package, the clients bring Pacemaker along.
    site.run("alice", f"{INSTALL} pcs crmsh pacemaker >/dev/null; systemctl start pacemaker; ! pidof pacemakerd")
    for name in BOTH:
        site.run(name, f"{INSTALL} /shared/new/compat/*.deb >/dev/null; {INSTALL} pcs crmsh >/dev/null")
        site.expect(site.run(name, "readlink /usr/sbin/cibadmin") == "pengined", "Pacemaker's tools are there")
    site.expect(processes() == before and not site.fenced(), "installing the clients disturbs the cluster")
    site.run("alice", "pengine resource delete web --wait")
    for name in BOTH:
        site.run(name, "cp /srv/web/exported/index.html /srv/web/htdocs")


def run_service(site, client):
    create, group, move, delete = COMMANDS[client]
    site.run("alice", f"{create}; {group}; crm_resource --wait")
    site.wait_for("bob", PAGE)
    other = next(name for name in BOTH if name != server(site)[0])
    site.run("alice", move.format(other))
    site.expect(server(site)[0] == other, f"{client} doesn't move the service")
    site.wait_for("alice", PAGE)
    site.run("alice", delete)
    site.expect("nginx" not in site.run("alice", "pengine configure show"), f"{client} leaves the service")
    site.expect(all(site.attempt(name, "pidof nginx").returncode for name in BOTH), "the web server still runs")


def stand_in(site):
    site.run("alice", "systemctl enable pacemaker; systemctl disable pacemaker; ! systemctl is-enabled pengined")
    site.run("alice", "systemctl enable pacemaker; systemctl is-enabled pengined")
    site.expect("not installed" in site.attempt("alice", "pengine cluster hand-back").stdout, "it passes for Pacemaker")
    site.run("alice", "pengine cluster restart-daemon; systemctl is-active pacemaker; pengine cluster doctor")
    before = site.run("alice", "pidof pengined")
    site.run("alice", "apt-get remove --yes pacemaker pacemaker-cli-utils >/dev/null")
    site.run("alice", f"{INSTALL} pacemaker >/dev/null; ! systemctl is-active pacemaker && ! pidof pacemakerd")
    site.expect(site.run("alice", "pidof pengined") == before, "installing Pacemaker again ends the daemon")


def steps(site):
    start_cluster(site)
    install_clients(site)
    site.run("alice", "pcs --version; crm --version")
    for client in COMMANDS:
        run_service(site, client)
    stand_in(site)
    site.expect(not site.fenced(), "a node was fenced")
