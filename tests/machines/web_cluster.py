"""The machines and the web service of the tutorial, for the tests of a cluster's life."""

import re

from common import guide_blocks
from site_of_machines import Site

ALL = ["alice", "bob", "carol"]
BOTH = ALL[:2]
INSTALL = "apt-get install --yes --no-install-recommends"
PAGE = "curl --silent --fail --max-time 1 --output /dev/null http://192.0.2.8/"
HEALTHY = "pengine status | grep 'The cluster has no problems'"


def commands(heading: str, guide: str = "cluster-setup") -> list[str]:
    """The commands of a section of a guide, with the test's power switch in the place of IPMI."""
    lines = "".join(guide_blocks(guide, heading)).splitlines()
    return [re.sub(r"fence_ipmilan (pcmk_host_list=\S+).*", r"fence_power \1", line) for line in lines]


def follow(site: Site, *headings: str) -> None:
    for heading in headings:
        for command in commands(heading):
            site.run("alice", command)


def boot(site: Site, *nodes: str) -> None:
    """Boot the nodes, and the machine 'judge' for the quorum device."""
    site.boot(*nodes)
    site.boot("judge", packages=None)
    site.run("judge", "ip address add 192.0.2.50/24 dev host0")


def install_device(site: Site, *nodes: str) -> None:
    site.run("judge", f"{INSTALL} corosync-qnetd >/dev/null")
    for name in nodes:
        site.run(name, f"{INSTALL} corosync-qdevice >/dev/null")


def server(site: Site, nodes: list[str]) -> tuple[str, str]:
    """The node and the processes of the web server."""
    found = [(name, site.attempt(name, "pidof nginx")) for name in nodes]
    places = [(name, result.stdout) for name, result in found if result.returncode == 0]
    site.expect(len(places) == 1, f"the web server runs here: {places}")
    return places[0]


def await_service(site: Site, name: str = "alice") -> None:
    site.wait_for(name, "pengine resource start web --wait")
    site.wait_for(name, PAGE)


def expect_votes(site: Site, nodes: list[str], present: int, needed: int) -> None:
    for name in nodes:
        votes = "corosync-quorumtool -s | tr -s ' \\n' ' '"
        site.wait_for(name, f"{votes} | grep 'Total votes: {present} Quorum: {needed} Flags'", within=30)
