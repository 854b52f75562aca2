"""A cluster with a remote node and a promotable bundle goes from Pacemaker to pengined and back, and nothing stops."""

BOTH = ["alice", "bob"]
TLS = "PCMK_tls_priorities=NORMAL:+ECDHE-PSK"
# The machines have neither overlays nor control groups to hand out.
PODMAN = r"""
cd /etc/containers
printf '[storage]\ndriver = "vfs"\ngraphroot = "/var/lib/containers"\nrunroot = "/run/containers"\n' >storage.conf
printf '[containers]\ncgroups = "disabled"\nkeyring = false\ndefault_ulimits = []\n' >containers.conf
mkdir /tmp/image; cd /tmp/image; mkdir -p etc/libqb etc/pacemaker tmp run var/run var/lib/pacemaker/cores
touch etc/libqb/force-filesystem-sockets; echo {tls} >etc/pacemaker/pcmk-init.env
cp -P /bin /sbin /lib /lib64 .; cp -a /etc/passwd /etc/group /etc/alternatives etc; cp /shared/pacemaker-remoted .
tar -c . | podman import --quiet - localhost/box
"""
# It notes each action that an interruption would need.
AGENT = """#!/bin/sh
case $1 in start | stop | promote | demote) echo "$OCF_RESOURCE_INSTANCE $1" >>/shared/actions ;; esac
exec /usr/lib/ocf/resource.d/pacemaker/Stateful "$@"
"""
CONFIG = """
primitive power stonith:fence_note params pcmk_host_list=alice,bob,dave
primitive dave ocf:pacemaker:remote params server=192.0.2.3 op monitor interval=10s
primitive worker ocf:site:Noted op monitor interval=5s
location worker-on-dave worker rule -inf: #uname ne dave
primitive follower ocf:site:Noted op monitor interval=5s
order worker-then-follower Mandatory: worker follower
location follower-home follower rule -inf: #kind ne cluster
primitive db ocf:site:Noted op monitor interval=3s role=Promoted op monitor interval=4s role=Unpromoted
bundle box podman image=localhost/box replicas=2 promoted-max=1 network=host run-command=/pacemaker-remoted \\
    network control-port=3123 \\
    storage storage-mapping id=box-usr source-dir=/usr target-dir=/usr \\
    storage-mapping id=box-shared source-dir=/shared target-dir=/shared primitive db
location box-home box resource-discovery=never -inf: dave
primitive address ocf:site:Noted op monitor interval=5s
colocation address-with-primary inf: address box:Promoted
rsc_defaults resource-stickiness=10
op_defaults timeout=90s
"""


def start_pacemaker(site):
    site.boot(*BOTH)
    site.boot("dave", packages=None)
    site.write("Noted", AGENT)
    site.run(
        "dave", "apt-get install --yes --no-install-recommends pacemaker-remote; cp /usr/sbin/pacemaker-remoted /shared"
    )
    site.write_corosync_files()
    site.run("dave", f"rm -f /etc/pacemaker/authkey; echo {TLS} >>/etc/default/pacemaker")
    site.run("alice", "pengine cluster remote-key 192.0.2.3")
    site.run("dave", "systemctl enable pacemaker_remote; systemctl restart pacemaker_remote")
    for name in [*BOTH, "dave"]:
        site.run(name, "install -D /shared/Noted /usr/lib/ocf/resource.d/site/Noted")
    for name in BOTH:
        site.run(name, "apt-get install --yes --no-install-recommends podman crun")
        site.run(name, PODMAN.format(tls=TLS))
        site.run(name, "echo 192.0.2.1 alice >>/etc/hosts; echo 192.0.2.2 bob >>/etc/hosts")
        site.run(name, "systemctl restart corosync; systemctl enable --now pacemaker")
    site.wait_for("alice", "crm_mon -1 | grep 'Online: . alice bob'")
    site.write("cluster.crm", CONFIG)
    site.run("alice", "cibadmin -Q >/tmp/cib.xml; pengine configure -x /tmp/cib.xml load update /shared/cluster.crm")
    site.run("alice", "cibadmin --replace --xml-file /tmp/cib.xml")
    site.wait_for("alice", "crm_mon -1 | grep 'address.*Started'", within=240)
    site.run("alice", "crm_resource --wait")


def steps(site):
    def state():
        containers = [site.run(name, "podman ps --quiet") for name in BOTH]
        return containers, (site.shared / "actions").read_text()

    def is_undisturbed(tools):
        site.run("bob", f"{tools}crm_resource --wait; sleep 6")
        status = site.run("bob", f"{tools}crm_mon -1r")
        site.expect(not any(word in status for word in ["Stopped", "Failed", "maintenance", "unmanaged"]), status)
        site.expect(state() == before, f"a service was interrupted: {before} became {state()}")
        site.expect(not site.fenced(), "a node was fenced")

    start_pacemaker(site)
    before = state()
    site.run("alice", "pengine cluster adopt")
    is_undisturbed("/var/lib/pengine/tools/")
    site.run("dave", "crm_resource --resource worker --locate | grep 'running on: dave'")
    site.run("bob", "pengine property maintenance-mode=true --wait")
    site.run("bob", "pengine cluster hand-back 2>&1 | grep 'connect to remote nodes in maintenance mode'")
    site.run("bob", "pengine property maintenance-mode=false --wait")
    epoch = "cibadmin --query | sed -n 's/^<cib.* epoch=.\\([0-9]*\\).*/\\1/p'"
    last_epoch = int(site.run("bob", f"/var/lib/pengine/tools/{epoch}"))
    site.run("bob", "pengine cluster hand-back")
    site.expect(int(site.run("bob", epoch)) > last_epoch, "the version has gone back")
    is_undisturbed("")
    site.run("alice", "! cibadmin --query | grep pengine-")
