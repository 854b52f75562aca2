"""crmsh makes a cluster on empty machines, stops and starts a node, and removes it."""

from cases.automation import INSTALL, empty_machines, runs_on

BOTH = ["alice", "bob"]
CRM = "crm --force cluster"


def steps(site):
    empty_machines(site, BOTH)
    for name in BOTH:
        site.run(name, f"{INSTALL} crmsh cpio sudo >/dev/null; systemctl stop corosync; systemctl disable corosync")
        # Debian's crmsh 5 takes sh for bash, and looks for the configuration of csync2 in the wrong directory.
        site.run(name, "ln --symbolic --force bash /bin/sh; touch /etc/csync2.cfg")
        # It also takes the greeting of a login shell for a part of the CIB.
        site.run(name, "rm --force /root/.bashrc")
    site.run("alice", f"{CRM} init --yes --skip-csync2 --name shop --interface 192.0.2.1")
    site.run("bob", f"{CRM} join --yes --cluster-node alice --interface 192.0.2.2")
    site.wait_for("alice", "crm status | grep 'Online: . alice bob'")
    # crmsh writes two_node after its own reload.
    site.run("alice", "pengine cluster doctor | grep 'has not applied two_node'")
    site.run("alice", "pengine cluster propagate --reload; sleep 1; ! pengine cluster doctor | grep two_node")
    site.run("alice", "crm configure primitive web Dummy; crm configure location home web 100: bob")
    runs_on(site, "bob")
    site.run("bob", f"{CRM} stop; ! pidof pengined")
    runs_on(site, "alice")
    site.run("bob", f"{CRM} start")
    runs_on(site, "bob")
    site.run("alice", f"crm configure delete home; {CRM} remove --yes --cluster-node bob")
    site.wait_for("alice", "crm status | grep Online; ! crm status | grep bob")
    runs_on(site, "alice")
