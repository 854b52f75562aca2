"""Failures whose causes only a real kernel knows. `pengine explain` must name each of them."""

import re

from common import Failure

from .cluster import Cluster
from .machine import DISK
from .steps import step

PROFILE = """
profile apache /usr/sbin/apache2 flags=(attach_disconnected) {
    capability,
    network,
    signal,
    unix,
    / r,
    /{bin,dev,etc,lib,lib64,proc,run,sys,tmp,usr,var}/{,**} rwmlkix,
}
"""
HOG = """
[Service]
ExecStart=/usr/bin/python3 -c 'import os, time\\nwhile not os.path.exists("/run/grow"): time.sleep(1)\\nb"x" * 2**28'
MemoryMax=32M
"""


def expect_cause(cluster: Cluster, resource: str, pattern: str) -> str:
    """Wait until a resource has failed, and return the line of the explanation that matches."""
    alice = cluster.alice
    cluster.wait_for(alice, f"pengine explain {resource} | grep -q ' found '")
    explanation = alice.run(f"pengine explain {resource}")
    if not (line := re.search(rf"(?m)^  \* ({pattern}.*)", explanation)):
        raise Failure(f"the explanation doesn't name the cause:\n{explanation}")
    return line[1]


@step
def denied_directory(cluster: Cluster) -> str:
    """AppArmor's profile for Apache doesn't allow the directory with the site, so the server starts and stops again."""
    alice = cluster.alice
    alice.put("/etc/apparmor.d/apache", PROFILE)
    alice.put("/srv/site/site.conf", "DocumentRoot /srv/site")
    alice.put("/etc/apache2/conf-enabled/site.conf", "Include /srv/site/site.conf")
    alice.run("apparmor_parser --replace /etc/apparmor.d/apache")
    cluster.configure("primitive web ocf:heartbeat:apache op monitor interval=30s")
    return expect_cause(cluster, "web", 'kernel: .*apparmor="DENIED".*/srv/site')


@step
def out_of_memory(cluster: Cluster) -> str:
    alice = cluster.alice
    alice.put("/etc/systemd/system/hog.service", HOG)
    alice.run("systemctl daemon-reload")
    cluster.configure("primitive hog systemd:hog op monitor interval=10s meta migration-threshold=1")
    cluster.wait_until_idle()
    alice.run("touch /run/grow")
    return expect_cause(cluster, "hog", "kernel: .*out of memory: Killed process")


@step
def broken_disk(cluster: Cluster) -> str:
    alice = cluster.alice
    alice.run(f"mkfs.ext4 -q {DISK}local 64M")
    alice.set_disk("local", works=False)
    parameters = f"device={DISK}local directory=/srv/shared fstype=ext4"
    cluster.configure(f"primitive files ocf:heartbeat:Filesystem params {parameters}")
    cause = expect_cause(cluster, "files", "kernel: .*I/O error")
    alice.set_disk("local", works=True)
    return cause
