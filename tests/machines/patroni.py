"""The same database as in the PostgreSQL guide, under Debian's Patroni and etcd with their default timers."""

import json

from database import ALL, TIMEOUTS, start_client, wait_for_replication
from site_of_machines import Site

PACKAGES = ["patroni", "etcd-server", "python3-etcd"]
ADDRESSES = {name: f"192.0.2.{number}" for number, name in enumerate(ALL, 1)}
HOSTS = f"host={','.join(ADDRESSES.values())} target_session_attrs=read-write"
PSQL = f"psql -XqAt '{HOSTS} user=shop password=shop dbname=postgres {TIMEOUTS}'"
CONTROL = "patronictl -c /etc/patroni/config.yml"


def settings_of_etcd(name: str) -> str:
    return f"""ETCD_NAME={name}
ETCD_LISTEN_PEER_URLS=http://0.0.0.0:2380
ETCD_LISTEN_CLIENT_URLS=http://0.0.0.0:2379
ETCD_INITIAL_ADVERTISE_PEER_URLS=http://{ADDRESSES[name]}:2380
ETCD_ADVERTISE_CLIENT_URLS=http://{ADDRESSES[name]}:2379
ETCD_INITIAL_CLUSTER={",".join(f"{peer}=http://{address}:2380" for peer, address in ADDRESSES.items())}
"""


def settings(name: str) -> str:
    shared = {"synchronous_mode": "quorum", "synchronous_mode_strict": True, "postgresql": {"use_pg_rewind": True}}
    users = {"superuser": "postgres", "replication": "replicator"}
    server = {
        "listen": "0.0.0.0:5432",
        "connect_address": f"{ADDRESSES[name]}:5432",
        "data_dir": "/var/lib/postgresql/17/main",
        "bin_dir": "/usr/lib/postgresql/17/bin",
        "authentication": {role: {"username": user, "password": "secret"} for role, user in users.items()},
        "pg_hba": ["local all all peer", "host all,replication all all scram-sha-256"],
    }
    return json.dumps(
        {
            "scope": "shop",
            "name": name,
            "etcd3": {"hosts": [f"{address}:2379" for address in ADDRESSES.values()]},
            "restapi": {"listen": "0.0.0.0:8008", "connect_address": f"{ADDRESSES[name]}:8008"},
            "bootstrap": {"dcs": shared},
            "postgresql": server,
        }
    )


def build(site: Site) -> None:
    site.boot(*ALL, "client", packages=None)
    for name in ALL:
        site.write("etcd", settings_of_etcd(name))
        site.write("patroni", settings(name))
        site.run(name, f"apt-get install --yes --no-install-recommends {' '.join(PACKAGES)} >/dev/null")
        site.run(name, "systemctl disable --now corosync; systemctl stop etcd patroni; pg_dropcluster 17 main")
        site.run(
            name, "rm -rf /var/lib/etcd/*; cp /shared/etcd /etc/default; cp /shared/patroni /etc/patroni/config.yml"
        )
        site.run(name, "systemctl enable --now --no-block etcd patroni")
    wait_for_redundancy(site)
    start_client(site, primary(site), PSQL)


def primary(site: Site) -> str:
    def find() -> list[str]:
        question = "curl --silent --fail http://127.0.0.1:8008/primary"
        return [name for name in ALL if site.attempt(name, question).returncode == 0]

    site.wait(find, "there is no primary")
    return find()[0]


def wait_for_redundancy(site: Site) -> None:
    leader = primary(site)
    wait_for_replication(site, leader)
    # Until Patroni has recorded that, it promotes neither replica.
    site.wait_for(leader, "curl --silent http://127.0.0.1:8008/cluster | grep 'quorum_standby.*quorum_standby'")
