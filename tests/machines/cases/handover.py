"""PostgreSQL under a writing client goes from Pacemaker to pengined, gets a change, and goes back."""

BOTH = ["alice", "bob"]
AS_POSTGRES = "cd /; setpriv --reuid postgres --regid postgres --init-groups /usr/lib/postgresql/*/bin"
DATA = "/var/lib/database/data"
SETTINGS = """
listen_addresses = '*'
unix_socket_directories = '/tmp'
shared_buffers = 16MB
fsync = off
hot_standby_feedback = on
hba_file = '/var/lib/database/hba.conf'
include '/var/lib/database/own.conf'
"""
CONFIG = """
primitive power stonith:fence_note params pcmk_host_list=alice,bob
primitive db ocf:heartbeat:pgsqlms params bindir={bin} pgdata={data} pghost=/tmp \\
    op monitor interval=3s role=Promoted op monitor interval=4s role=Unpromoted
clone dbs db meta promotable=true notify=true
primitive address ocf:heartbeat:IPaddr2 params ip=192.0.2.8 cidr_netmask=24 op monitor interval=5s
primitive unit systemd:fork op monitor interval=5s
primitive marker ocf:heartbeat:Dummy op monitor interval=5s
colocation address-with-primary inf: address dbs:Promoted
order promote-then-address Mandatory: dbs:promote address:start symmetrical=false
rsc_ticket needs-site site: marker
location needs-mark unit rule -inf: not_defined mark
rsc_defaults resource-stickiness=10
op_defaults timeout=90s
"""
TIMEOUTS = "connect_timeout=2 tcp_user_timeout=5000 keepalives_idle=1 keepalives_interval=1"
PSQL = f"psql -XqAt 'host=192.0.2.8 user=postgres {TIMEOUTS}'"
CLIENT = f"""while sleep 0.1; do echo 'insert into rows values (gen_random_uuid()) returning id;'; done |
{PSQL} -v ON_ERROR_STOP=1 >>/shared/acknowledged"""
# The search path of a service that pengined has started begins with its tools.
HOOK = """PATH=/var/lib/pengine/tools:$PATH
for n in $(seq 9999); do
  for call in "/usr/sbin/crm_attribute --lifetime forever" "crm_attribute --lifetime reboot"; do
    name=hook-${call##* }-$n
    $call --node bob --name $name --update 1 && file=recorded || file=refused
    echo $name >>/shared/$file
  done
  sleep 1
done"""
PROCESSES = (
    f"head -1 {DATA}/postmaster.pid; systemctl show --property MainPID fork; ls -i /run/resource-agents/Dummy* || :"
)
SCHEMA = "cibadmin --query | grep --only-matching 'validate-with=[^ ]*'"


def install_database(site, names, settings=""):
    (site.shared / "settings.conf").write_text(SETTINGS + settings)
    for number, name in enumerate(names, 1):
        own = "".join(f"host replication all 192.0.2.{last}/32 reject\n" for last in (8, number))
        (site.shared / "hba.conf").write_text(
            f"local all all trust\n{own}host all,replication all 192.0.2.0/24 trust\n"
        )
        site.write("own.conf", f"primary_conninfo = 'host=192.0.2.8 user=postgres application_name={name}'\n")
        site.run(name, "install -d -o postgres /var/lib/database; cp /shared/{own,hba}.conf /var/lib/database")
        site.run(name, "cp /shared/units/fork.service /etc/systemd/system; systemctl daemon-reload")
    site.run("alice", f"{AS_POSTGRES}/initdb --no-sync --wal-segsize=1 {DATA}")
    site.run("alice", f"echo 'create table rows (id uuid)' | ({AS_POSTGRES}/postgres --single -D {DATA} postgres)")
    site.run("alice", f"cat /shared/settings.conf >>{DATA}/postgresql.conf; cp -a {DATA} /shared/data")
    for name in names[1:]:
        site.run(name, f"cp -a /shared/data {DATA}; install -o postgres /dev/null {DATA}/standby.signal")


def start_pacemaker(site):
    site.write_corosync_files()
    for name in BOTH:
        site.run(name, "systemctl restart corosync; systemctl enable --now pacemaker")
    site.wait_for("alice", "crm_mon -1 | grep 'Online: . alice bob'")
    site.write("cluster.crm", CONFIG.format(bin=site.run("alice", "echo /usr/lib/postgresql/*/bin"), data=DATA))
    site.run("alice", "crm_attribute --node alice --name master-db --lifetime forever --update 1")
    site.run(
        "alice", "cibadmin --query >/tmp/cib.xml; pengine configure -x /tmp/cib.xml load update /shared/cluster.crm"
    )
    site.run("alice", "cibadmin --replace --xml-file /tmp/cib.xml")
    site.run("alice", "crm_ticket --ticket site --grant --force; attrd_updater --name mark --update 1")
    site.wait_for("alice", f"{PSQL} -c 'select state from pg_stat_replication' | grep streaming")
    site.wait_for("alice", "crm_mon -1A | grep 'master-db.*: 1000'")
    site.run("alice", "crm_resource --wait")


def steps(site):
    def rows():
        return (site.shared / "acknowledged").read_text().split("\n")[:-1]

    def is_undisturbed(manager):
        written = len(rows())
        site.wait(lambda: len(rows()) > written + 60, "the client can't write")
        site.expect([site.run(name, PROCESSES) for name in BOTH] == before, "a service was restarted")
        site.expect(not site.fenced(), "a node was fenced")
        for name in BOTH:
            site.run(name, f"systemctl is-active {manager}; systemctl is-enabled {manager}")
        status = site.run(
            "bob", "PATH=/var/lib/pengine/tools:$PATH crm_mon -1r" if manager == "pengined" else "crm_mon -1r"
        )
        site.expect(not any(word in status for word in ["Stopped", "Failed", "maintenance"]), status)

    site.boot(*BOTH)
    site.run("bob", "apt-get install --yes --no-install-recommends crmsh >/dev/null")
    install_database(site, BOTH)
    start_pacemaker(site)
    (site.shared / "client").write_text(CLIENT)
    site.run("bob", "touch /shared/acknowledged; systemd-run --unit client bash /shared/client")
    before, schema = [site.run(name, PROCESSES) for name in BOTH], site.run("alice", SCHEMA)

    plugin = '<primitive id="old" class="stonith" type="external/sbd">{}</primitive>'
    remote = '<primitive id="far" class="ocf" provider="pacemaker" type="remote">{}</primitive>'
    stopped = '<meta_attributes id="m"><nvpair id="n" name="target-role" value="Stopped"/></meta_attributes>'
    for resource, words in [(remote, "the remote node far is offline"), (plugin, "use fence_sbd")]:
        site.run("alice", f"cibadmin --create --scope resources --xml-text '{resource.format(stopped)}'")
        refusal = site.attempt("alice", "pengine cluster adopt")
        site.expect(refusal.returncode == 1 and words in refusal.stdout, str(refusal))
        site.run("alice", f"cibadmin --delete --xml-text '{resource.format('')}'; crm_resource --wait")

    site.run("alice", "pengine cluster adopt --dry-run; systemctl is-active pacemaker")
    site.write("hook", HOOK)
    site.run("bob", "systemd-run --unit hook bash /shared/hook")
    # This interrupts the command after its first step on the other machine.
    site.attempt("alice", "pengine cluster adopt | sed '/Stopping pacemaker on bob/{e pkill -KILL -x pengine\nq}'")
    site.expect(site.attempt("alice", "systemctl is-active pacemaker").returncode, "the first try has done nothing")
    site.expect("run it again there" in site.attempt("bob", "pengine cluster adopt").stdout, "bob gives no hint")
    site.run("bob", "! pengine cluster doctor >/tmp/found 2>&1; grep 'holds up the calls' /tmp/found")
    site.run("alice", "pengine cluster adopt")
    is_undisturbed("pengined")
    site.run("alice", "pengine cluster doctor")

    site.run("bob", "pengine configure primitive added Dummy --wait; pengine property fencing-timeout=77s")
    site.run("bob", "crm resource restart added; crm_resource --resource added --locate | grep 'is running'")
    site.run("bob", "systemctl restart pacemaker; systemctl is-active pengined")
    before = [site.run(name, PROCESSES) for name in BOTH]
    site.run("bob", "pengine cluster hand-back")
    is_undisturbed("pacemaker")
    site.run("alice", "! ls -d /var/lib/pacemaker/before-hand-back.* && ! ls /var/lib/pengine/configuration")
    site.run("bob", "systemctl stop hook; wc -l /shared/recorded; ! cat /shared/refused")
    for name in BOTH:
        site.run(name, "! grep pengine-handover /proc/mounts")
    site.wait_for(
        "alice", "! cibadmin --query | grep -o 'name=.hook[a-z0-9-]*' | cut -c7- | grep -vxFf - /shared/recorded"
    )
    site.run("alice", "crm_resource --resource added --locate; crm_attribute --name stonith-timeout --query | grep 77s")
    site.expect(site.run("alice", SCHEMA) == schema, "the schema has changed")
    lost = set(rows()) - set(
        site.machines("in", "alice", "bash", "-c", f"{PSQL} -c 'select id from rows'").stdout.split()
    )
    site.expect(not lost, f"{len(lost)} rows are lost")

    # A shutdown must leave the unit to Pacemaker again.
    site.expect("pengined" not in site.run("alice", "systemctl cat fork"), "the unit keeps the drop-in of pengined")
    site.expect("pacemaker" in site.run("alice", "systemctl show --property Before fork"), "the unit has no order")
    site.reboot("alice")
    site.expect(not site.fenced(), "a reboot gets a node fenced")

    # Runbooks start a node by Pacemaker's unit, also where nothing starts at boot.
    site.wait_for("alice", "crm_mon -1 | grep 'Online: . alice bob'; crm_resource --wait")
    site.run("bob", "systemctl disable pacemaker")
    site.wait_for("alice", "pengine cluster adopt")
    site.run("bob", "crm cluster stop; ! systemctl is-active pengined")
    site.run("bob", "crm cluster start")
    site.wait_for("bob", "crm_mon -1 | grep 'Online: . alice bob'")
    site.run("bob", "systemctl is-active pengined && ! pidof pacemakerd")
    site.expect(not site.fenced(), "a restart with crmsh gets a node fenced")
