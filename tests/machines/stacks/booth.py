"""Two sites of two nodes, a booth arbitrator on the client, and a service that needs the ticket."""

import os
import re
import time
from itertools import pairwise

from common import CHECKOUT
from stack import CLIENT, PATIENCE, Result, Stack

EXAMPLE = CHECKOUT / "docs/examples/booth.crm"
SITES = {"north": ("alice", "bob"), "south": ("carol", "dave")}
BOOTH_ADDRESSES = {"north": "192.0.2.101", "south": "192.0.2.102"}
SERVICE_ADDRESS = "192.0.2.100"
# /shared stands for replicated storage. All machines share a kernel, so its lock reveals any second instance.
SERVER = """
import fcntl, socket
numbers = open("/shared/numbers", "ab", buffering=0)
try:
    fcntl.flock(numbers, fcntl.LOCK_EX | fcntl.LOCK_NB)
except BlockingIOError:
    open("/shared/split-brain", "w").close()
server = socket.create_server(("", 7000))
while True:
    with server.accept()[0] as client:
        try:
            client.settimeout(1)
            numbers.write(client.recv(100))
            client.sendall(b"stored")
        except OSError:
            pass
"""


class Booth(Stack):
    name = "booth"
    nodes = (*SITES["north"], *SITES["south"])
    write = f"timeout 1 bash -c 'exec 3<>/dev/tcp/{SERVICE_ADDRESS}/7000; echo $0 >&3; grep stored <&3' $1"
    kill = ". /run/booth/booth.pid; kill -KILL $booth_pid"

    def prepare(self) -> None:
        site = self.site
        site.write("booth.conf", "".join(re.findall(r"^# +(\S+ = .*\n)", EXAMPLE.read_text(), re.MULTILINE)))
        site.write("server.py", SERVER)
        site.write("numbers.service", "[Service]\nExecStart=python3 -I /shared/server.py\n")
        site.run(CLIENT, "booth-keygen /shared/authkey")
        for name in (*self.nodes, CLIENT):
            site.run(name, "cp /shared/{booth.conf,authkey} /etc/booth")
        for node in self.nodes:
            site.run(node, "cp /shared/numbers.service /etc/systemd/system; systemctl daemon-reload")
        site.run(CLIENT, "systemctl enable --now booth-arbitrator")

    def start(self) -> None:
        for name, nodes in SITES.items():
            self.start_cluster(nodes, self.name, name)
        for address in BOOTH_ADDRESSES.values():
            self.site.wait_for(CLIENT, f"booth list -s {address}", PATIENCE)
        self.site.run(CLIENT, f"booth grant -w -s {BOOTH_ADDRESSES['north']} service-ticket")

    def serving_node(self) -> str:
        return self.node_with(SERVICE_ADDRESS)

    def is_healthy(self) -> bool:
        self.site.expect(not (self.site.shared / "split-brain").exists(), "the service ran twice at the same time")
        started = []
        for name, nodes in SITES.items():
            # The cluster reports a killed boothd as started until its next monitor.
            if not self.succeeds(CLIENT, f"timeout 5 booth list -s {BOOTH_ADDRESSES[name]}"):
                return False
            status = self.site.attempt(nodes[0], "crm_mon -1").stdout
            if f"Online: [ {' '.join(nodes)} ]" not in status:
                return False
            started += re.findall(r"\* (boothd|numbers)\s.*Started", status)
        return sorted(started) == ["boothd", "boothd", "numbers"]

    def stored(self) -> set[str]:
        return set((self.site.shared / "numbers").read_text().split())

    def run(self) -> list[Result]:
        return [*super().run(), *map(self._lose_site, ("power loss of a site", "isolated site"))]

    def _lose_site(self, fault: str) -> Result:
        """Make the ticket move. An isolated site still serves the client, and must give up the ticket by itself."""
        site, node = self.site, self.serving_node()
        lost, other = sorted(SITES, key=lambda name: node not in SITES[name])
        # The downtime depends on the age of the lease, so the fault comes just after a renewal.
        lease = site.run(CLIENT, "booth list")
        site.wait(lambda: site.attempt(CLIENT, "booth list").stdout.strip() != lease, "the ticket isn't renewed")
        first = len(self._writes()) - 1
        print(f"=== {time.strftime('%T')} {fault}: {lost}", flush=True)
        if fault == "isolated site":
            self._block_booth("add", lost, other)
        else:
            for name in SITES[lost]:
                site.machines("kill", name)
        site.wait_for(SITES[other][0], "crm_mon -1 | grep 'numbers.*Started'", PATIENCE)
        self._wait_for_writes()
        if fault == "isolated site":
            self._block_booth("delete", lost, other)
        for name in SITES[lost]:
            site.machines("up", name)
        self._wait_until_healthy()
        self._wait_for_writes()
        site.expect(self.serving_node() in SITES[other], f"the service has returned to {lost}")
        writes = self._writes()
        downtime_s = max(later - earlier for (_, earlier), (_, later) in pairwise(writes[first:]))
        result = Result(fault, downtime_s, len({number for number, _ in writes} - self.stored()))
        print(f"=== {result}, load {os.getloadavg()[0]:.1f}", flush=True)
        return result

    def _block_booth(self, verb: str, lost: str, other: str) -> None:
        """Add or delete rules that drop booth's packets from and to a site."""
        for name in SITES[lost]:
            self.site.run(name, f"ip rule {verb} from {BOOTH_ADDRESSES[lost]} ipproto udp dport 9929 blackhole")
        for name in (*SITES[other], CLIENT):
            self.site.run(name, f"ip rule {verb} to {BOOTH_ADDRESSES[lost]} blackhole")


STACK = Booth
