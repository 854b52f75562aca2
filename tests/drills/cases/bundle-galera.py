"""MariaDB with Galera runs in a promotable bundle, and loses no acknowledged row.

Situation: three containers run the unchanged agent ocf:heartbeat:galera, as in OpenStack. A client inserts rows
through any node that answers. One container is killed. Later a host loses power.
Right result: the killed container is restarted and joins again. The lost host is fenced. The client can write after
each fault, and each remaining node has all rows that were acknowledged.
Rules: REMOTE-54, REMOTE-46 to REMOTE-51 (the agent's tools), REMOTE-38.
"""

import re

BUNDLES = True
NEEDS = ["mariadbd", "galera_new_cluster", "rsync", "lsof"]
DRESS = "plain"
SECONDS = 240
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
op_defaults timeout=180s
"""
SETTINGS = """
[client]
socket = /var/lib/galera/socket
[mysqld]
bind-address = 0.0.0.0
socket = /var/lib/galera/socket
skip-name-resolve
binlog_format = ROW
innodb_buffer_pool_size = 32M
innodb_log_file_size = 8M
wsrep_on = ON
wsrep_cluster_address = gcomm://n1,n2,n3
wsrep_provider = /usr/lib/galera/libgalera_smm.so
wsrep_provider_options = gcache.size=8M
wsrep_node_address = 192.0.2.{number}
"""
SHARED_DIRECTORIES = ["/usr", "/srv", "/etc/alternatives", "/etc/pam.d", "/etc/security", "/var/lib/galera"]
MAPPINGS = "".join(
    f'<storage-mapping id="box-{at}" source-dir="{path}" target-dir="{path}"/>'
    for at, path in enumerate(SHARED_DIRECTORIES)
)
PARAMETERS = {
    "wsrep_cluster_address": "gcomm://n1,n2,n3",
    "config": "/var/lib/galera/my.cnf",
    "datadir": "/var/lib/galera/data",
    "socket": "/var/lib/galera/socket",
    "pid": "/var/lib/galera/pid",
    "log": "/var/lib/galera/log",
}
PAIRS = "".join(f'<nvpair id="db-{name}" name="{name}" value="{value}"/>' for name, value in PARAMETERS.items())
BUNDLE = f"""
<bundle id="box">
  <meta_attributes id="box-meta"><nvpair id="box-target" name="container-attribute-target" value="host"/>
  </meta_attributes>
  <podman image="localhost/drill" replicas="3" promoted-max="3" network="host" run-command="/srv/remoted"/>
  <network control-port="3123"/>
  <storage>{MAPPINGS}
    <storage-mapping id="box-client" source-dir="/var/lib/galera/my.cnf" target-dir="/etc/my.cnf"/></storage>
  <primitive id="db" class="ocf" provider="heartbeat" type="galera">
    <instance_attributes id="db-parameters">{PAIRS}</instance_attributes>
    <meta_attributes id="db-meta"><nvpair id="db-ordered" name="ordered" value="true"/></meta_attributes>
    <operations>
      <op id="db-promoted" name="monitor" interval="5s" role="Promoted"/>
      <op id="db-unpromoted" name="monitor" interval="6s" role="Unpromoted"/>
    </operations>
  </primitive>
</bundle>
"""
SQL = "mariadb --no-defaults --batch --skip-column-names --connect-timeout=2 --user=client"
CLIENT = f"""id=0; while sleep 0.1; do id=$((id + 1))
    timeout 5 {SQL} --host=192.0.2.$((id % 3 + 1)) -e "insert into shop.sales values ($id)" &&
        echo $id >>/srv/acknowledged
done"""


def steps(c):
    def acknowledged():
        return set(c.read("acknowledged").split("\n")[:-1])

    def wait_for_members(count):
        query = f"{SQL} --socket=/var/lib/galera/socket --user=root -e \"show status like 'wsrep_cluster_size'\""
        c.wait(lambda: c.attempt("n1", query).output.endswith(f"\t{count}"), f"Galera lacks {count} members", 240)
        promoted = "crm_mon --one-shot"
        c.wait(lambda: len(re.findall(r"\sPromoted", c.attempt("n1", promoted).output)) == count, "no promotion", 120)

    def wait_for_writes():
        before = len(acknowledged())
        c.wait(lambda: len(acknowledged()) > before + 20, "the client can't write", within=120)

    c.start()
    for number, node in enumerate(c.nodes, 1):
        c.write("my.cnf", SETTINGS.format(number=number))
        c.run(node, "install -d -o mysql -g mysql /var/lib/galera && cp /srv/my.cnf /var/lib/galera")
        c.run(
            node,
            "mariadb-install-db --no-defaults --user=mysql --datadir=/var/lib/galera/data --skip-test-db "
            "--innodb-log-file-size=8M",
        )
    c.add_bundle(BUNDLE)
    wait_for_members(3)
    schema = "create database shop; create table shop.sales (id int primary key); create user client; "
    c.run("n1", f"{SQL} --socket=/var/lib/galera/socket --user=root -e '{schema} grant all on shop.* to client'")
    c.launch_client(CLIENT)
    wait_for_writes()

    c.run("n2", "podman kill $(podman ps --quiet)")
    wait_for_writes()
    wait_for_members(3)

    c.may_fence("n3")
    c.power_off("n3")
    c.wait("n. fence power reboot n3 done", "n3 is not fenced")
    wait_for_members(2)
    wait_for_writes()
    promised = acknowledged()
    for number in (1, 2):
        rows = c.run("n1", f"{SQL} --host=192.0.2.{number} -e 'set wsrep_sync_wait=1; select id from shop.sales'")
        lost = promised - set(rows.split())
        c.expect(not lost, f"{len(lost)} of {len(promised)} acknowledged rows are missing on n{number}")
