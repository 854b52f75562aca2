"""Booted machines for one test, with the packages of pengine."""

import os
import shutil
import subprocess
import threading
import time
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from pathlib import Path

from common import CHECKOUT, Failure, guide_blocks, wait
from dress import ZONE, Dress

HERE = Path(__file__).resolve().parent


class Site:
    """The first machine has the address 192.0.2.1, the second 192.0.2.2."""

    def __init__(self, folder: Path, packages: Path, released: Path | None, dress: Dress) -> None:
        self.dress = dress
        self.shared = folder / "shared"
        self.has_release = released is not None
        self._folder = folder
        self.close()
        shutil.rmtree(self.shared, ignore_errors=True)
        shutil.copytree(packages, self.shared / "new")
        if released:
            shutil.copytree(released, self.shared / "released")
        shutil.copytree(HERE / "units", self.shared / "units")
        for agent in HERE.glob("fence_*"):
            shutil.copy(agent, self.shared)
        shutil.copy(CHECKOUT / "fixtures/daemon-web/nginx.conf", self.shared)

    def close(self) -> None:
        self.machines("down")

    def machines(self, *words: str, check: bool = True) -> subprocess.CompletedProcess[str]:
        """Run the program `machines`. The result has its output and its errors together."""
        result = subprocess.run(
            [HERE / "machines", *words],
            env={**os.environ, "MACHINES": str(self._folder)},
            stdin=subprocess.DEVNULL,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            text=True,
            timeout=900,
        )
        result.stdout = self.dress.take_off(result.stdout)
        self.expect(not (check and result.returncode), f"{words} exits with {result.returncode}: {result.stdout}")
        return result

    def attempt(self, name: str, command: str) -> subprocess.CompletedProcess[str]:
        return self.machines("in", name, "bash", "-ec", self.dress.put_on(command), check=False)

    def run(self, name: str, command: str) -> str:
        print(f"{time.strftime('%T')} {name}$ {command}", flush=True)
        output = self.machines("in", name, "bash", "-ec", self.dress.put_on(command)).stdout.strip()
        print(output, flush=True)
        return output

    def write(self, name: str, text: str) -> None:
        """Write a file in /shared."""
        (self.shared / name).write_text(self.dress.put_on(text))

    def boot(self, *names: str, packages: str | None = "new", named_as_nodes: bool = False) -> None:
        """Boot new machines that reach each other by ssh, and install the packages.

        Their host names differ from the names of their nodes, unless `named_as_nodes` is set.
        """
        for name in names:
            host = self.dress.node_name(name) if named_as_nodes else self.dress.host_name(name)
            self.machines("up", name, host, "Etc/UTC" if self.dress.is_plain else ZONE)
            if not self.dress.is_plain:
                self.run(name, f"uname -n | grep -x {host}; date +%z | grep 30$; echo 'echo Welcome' >/root/.bashrc")
            self.run(name, "install /shared/fence_* /usr/sbin")
            if packages:
                self.run(name, f"dpkg --install /shared/{packages}/*.deb")
            self.run(name, "[ -e /shared/key ] || ssh-keygen -q -N '' -t ed25519 -f /shared/key")
            self.run(name, "cd /root/.ssh; install -m 600 /shared/key id_ed25519; cp /shared/key.pub authorized_keys")
            self.run(name, "echo StrictHostKeyChecking accept-new >/root/.ssh/config")

    def write_corosync_files(self) -> None:
        """For alice and bob. Unlike `cluster create`, this lets the dress edit corosync.conf before it is used."""
        self.run("alice", "pengine cluster init --name web alice=192.0.2.1 bob=192.0.2.2")
        self.run("alice", "pengine cluster propagate")

    def start_daemons(self, *names: str, options: str = "") -> None:
        for name in names:
            self.run(name, f"echo PENGINED_OPTIONS={options} >/etc/default/pengined")
            self.run(name, "systemctl enable corosync pengined; systemctl add-wants pengined.service corosync.service")
        for name in names:
            self.run(name, "systemctl restart corosync pengined")

    def refused(self, name: str, command: str, *words: str) -> None:
        """Run a command that has to fail with these words."""
        said = self.attempt(name, command)
        print(f"{time.strftime('%T')} {name}$ {command}\n{said.stdout}", flush=True)
        self.expect(said.returncode and all(word in said.stdout for word in words), f"{command}: {said.stdout}")

    def interrupt(self, name: str, command: str, words: str) -> None:
        """Kill a command and its children as soon as it has printed these words."""
        self.run(
            name,
            f""": >/root/output; setsid {command} >/root/output 2>&1 &
            until grep --quiet '{words}' /root/output; do kill -0 $! || ! cat /root/output || exit 1; sleep 0.01; done
            kill -KILL -- -$!; wait $! || status=$?; cat /root/output; [ "$status" = 137 ]""",
        )

    def reboot(self, name: str) -> None:
        self.machines("off", name)
        self.machines("up", name)

    @contextmanager
    def power_switch(self, firmware_seconds: float = 0) -> Iterator[None]:
        """Carry out the requests of fence_power meanwhile. A rebooted machine stays off for `firmware_seconds`."""
        requests, has_ended = self.shared / "power", threading.Event()
        requests.mkdir(exist_ok=True)

        def power_on(name: str) -> None:
            time.sleep(firmware_seconds)
            # The machine may be fenced again before its boot is complete.
            self.machines("up", name, check=False)

        def serve() -> None:
            while not has_ended.wait(0.05):
                for request in requests.iterdir():
                    action, name = self.dress.take_off(request.name).split("@")
                    self.machines("kill", name)
                    request.unlink()
                    if action == "reboot":
                        pool.submit(power_on, name)

        with ThreadPoolExecutor(16) as pool:
            server = pool.submit(serve)
            try:
                yield
            finally:
                has_ended.set()
                server.result()

    def expect(self, condition: object, complaint: str) -> None:
        if not condition:
            raise Failure(complaint)

    def wait(self, condition: Callable[[], object], complaint: str, within: float = 120) -> None:
        wait(condition, complaint, within)

    def wait_for(self, name: str, command: str, within: float = 120) -> None:
        """Wait until a command succeeds."""
        end = time.monotonic() + within
        while (result := self.attempt(name, command)).returncode:
            self.expect(time.monotonic() < end, f"'{command}' fails on {name}: {result.stdout}")
            time.sleep(0.5)

    def fenced(self) -> list[str]:
        file = self.shared / "fenced"
        return self.dress.take_off(file.read_text()).split() if file.exists() else []

    def follow_guide(self, heading: str, *names: str, only: slice = slice(None), guide: str = "cluster-setup") -> None:
        """Run the commands of a section of a guide on these machines."""
        for command in "".join(guide_blocks(guide, heading)).splitlines()[only]:
            for name in names:
                self.run(name, command)
