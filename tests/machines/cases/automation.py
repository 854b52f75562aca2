"""A cluster's life with pcs and systemctl, as runbooks have it: from empty machines until it is destroyed."""

ALL = ["alice", "bob", "carol"]
INSTALL = "apt-get install --yes --no-install-recommends"
FILE = "/var/lib/pacemaker/cib/cib.xml"
# A disk fence agent that unfences, and notes its calls.
FENCE_SCSI = """#!/bin/sh
input=$(cat)
case "$input $*" in *metadata*)
  echo '<resource-agent name="fence_scsi"><parameters><parameter name="plug"><content type="string"/></parameter>'
  echo '<parameter name="devices"><content type="string"/></parameter></parameters><actions>'
  echo '<action name="on" on_target="1" automatic="1"/><action name="off"/><action name="monitor"/></actions>'
  echo '</resource-agent>' ;;
*action=on*) echo "$input" | sed -n 's/^devices=//p' >>/shared/unfenced ;;
esac
"""


def empty_machines(site, names, ours=True):
    """Boot machines without a cluster manager, and install our packages."""
    site.boot(*names, packages=None, named_as_nodes=True)
    hosts = "".join(f"192.0.2.{number} {name}\n" for number, name in enumerate(names, 1))
    site.write("hosts", f"127.0.0.1 localhost\n{hosts}")
    for name in names:
        site.run(name, "cp /shared/hosts /etc/hosts")
        site.run(name, "dpkg --purge pacemaker pacemaker-cli-utils resource-agents-paf sbd >/dev/null")
        if ours:
            site.run(name, f"{INSTALL} /shared/new/*.deb /shared/new/compat/*.deb >/dev/null")


def runs_on(site, node, asked="alice"):
    site.wait_for(asked, f"crm_resource --locate --resource web | grep ': {node}'")


def make_cluster(site):
    site.run("alice", "pcs host auth alice bob carol -u hacluster -p secret; pcs cluster setup shop alice bob")
    site.run("alice", "pcs cluster start --all --wait=120; pcs property set stonith-enabled=false")


def units(site):
    doctor = site.attempt("alice", "pengine cluster doctor").stdout
    site.expect("doesn't start at boot" in doctor, f"doctor says: {doctor}")
    site.run("alice", "pcs cluster enable --all; ! pengine cluster doctor | grep boot")
    for verb in ["off", "up"]:
        for name in ALL[:2]:
            site.machines(verb, name)
    runs_on(site, "bob")
    site.run("bob", "systemctl is-enabled pacemaker | grep -x enabled; systemctl stop pacemaker; ! pidof pengined")
    site.run("bob", "[ ! -e /run/resource-agents/Dummy-web.state ]")
    site.run("bob", "systemctl mask pacemaker; systemctl start pengined; ! pidof pengined")
    site.run("bob", "systemctl unmask pacemaker")
    runs_on(site, "alice")
    site.run("bob", "systemctl start pacemaker")
    runs_on(site, "bob")
    for command in ["systemctl restart pacemaker", "pkill -KILL -x pengined", "pengine cluster restart-daemon"]:
        before = site.run("bob", "pidof -s pengined")
        site.run("bob", command)
        site.wait_for("bob", f"[ ! -e /proc/{before} ]; systemctl is-active pengined; systemctl is-active pacemaker")
        site.wait_for("bob", "crm_mon -1 | grep 'Online: . alice bob'; crm_resource --wait")
        runs_on(site, "bob")
    site.run("alice", "pcs cluster stop bob --force")
    runs_on(site, "alice")
    site.run("alice", "pcs cluster start --all --wait=120")


def nodes(site):
    site.run("alice", "pcs cluster node add carol --start --wait=120")
    site.wait_for("alice", "crm_mon -1 | grep Online.*carol")
    site.run("alice", "pcs cluster node remove carol --force")
    site.wait_for("alice", "crm_mon -1 | grep Online; ! crm_mon -1 | grep carol")


def files(site):
    def restart(command):
        site.run("alice", "pcs cluster stop --all")
        command()
        site.run("alice", "pcs cluster start --all --wait=120")

    site.run("alice", "pcs config backup /var/tmp/backup; pcs resource delete web; pcs config checkpoint >/tmp/list")
    site.run("alice", "pcs config checkpoint view $(tail -n 3 /tmp/list | grep -om1 '[0-9]*' | head -n 1) | grep web")
    restart(lambda: site.run("alice", "pcs config restore /var/tmp/backup.tar.bz2"))
    runs_on(site, "bob")
    restart(lambda: site.run("bob", f"CIB_file={FILE} crm_attribute --name edited --update offline"))
    site.run("alice", "crm_attribute --name edited --query | grep offline")
    restart(lambda: [site.run(name, "rm /var/lib/pacemaker/cib/*") for name in ALL[:2]])
    runs_on(site, "bob")


def more_disks(site):
    site.write("fence_scsi", FENCE_SCSI)
    for name in ALL[:2]:
        site.run(name, "install /shared/fence_scsi /usr/sbin")
    site.run(
        "alice", "pcs stonith create disks fence_scsi devices=/dev/a pcmk_host_list=alice,bob meta provides=unfencing"
    )
    site.run("alice", "pcs property set stonith-enabled=true; crm_resource --wait")
    started = "stat --format=%y /run/resource-agents/Dummy-web.state"
    before = site.run("bob", started), (site.shared / "unfenced").read_text()
    site.run("alice", "pcs stonith update-scsi-devices disks add /dev/b; sleep 2; crm_resource --wait")
    site.run("alice", "crm_resource --resource disks --get-parameter devices | grep /dev/a,/dev/b")
    after = site.run("bob", started), (site.shared / "unfenced").read_text()
    site.expect(before == after, f"a new disk restarts the service, or unfences again: {before} became {after}")


def steps(site):
    empty_machines(site, ALL)
    for name in ALL:
        site.run(name, f"{INSTALL} pcs pacemaker pacemaker-cli-utils >/dev/null; readlink /usr/sbin/cibadmin")
        site.run(name, "echo hacluster:secret | chpasswd; systemctl enable --now pcsd; pcs cluster destroy")
    make_cluster(site)
    site.run("alice", "pcs resource create web ocf:heartbeat:Dummy; pcs constraint location web prefers bob=100")
    runs_on(site, "bob")
    units(site)
    nodes(site)
    files(site)
    more_disks(site)
    site.run("alice", "pcs cluster report /var/tmp/report; pengine history /var/tmp/report.tar.bz2 | grep web")
    site.run("alice", "pcs cluster destroy --all")
    make_cluster(site)
    site.run(
        "alice", "cibadmin --query >/tmp/cib; grep -q web /var/lib/pengine/destroyed-*/*/*.xml; ! grep web /tmp/cib"
    )
