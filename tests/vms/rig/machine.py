"""A virtual machine, with its power, its cables and a shell."""

import base64
import contextlib
import json
import random
import socket
import subprocess
import textwrap
import time
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path
from typing import Any, TextIO

from common import Failure, wait

from .site import CLUSTER_NETWORK, NAMES, NETWORKS, Site

GUEST = Path(__file__).resolve().parent.parent / "guest"
# A machine finds each disk under this prefix and its name.
DISK = "/dev/disk/by-id/virtio-"
# The files of the disks, and their sizes in MiB. All machines share a disk whose file is not named after a machine.
DISKS = {"shared": ("shared", 512), "sbd": ("sbd", 8), "local": ("{}.local", 128)}
# The guests report what has succeeded through these serial ports. The site has a log for each.
REPORTS = ("writes", "attributes")
# With random addresses, qemu would translate each program anew whenever it runs.
KERNEL_OPTIONS = (
    "console=hvc0 loglevel=7 net.ifnames=0 systemd.show_status=0 norandmaps nokaslr mitigations=off init_on_alloc=0 "
    "cryptomgr.notests no_timer_check tsc=reliable 8250.nr_uarts=0 i8042.nokbd i8042.noaux"
)
# The snapshot has no security module, which saves time. A machine that boots from nothing has Debian's AppArmor.
SNAPSHOT_OPTIONS = "audit=0 lsm=capability"
# qemu 7.2 can corrupt the flags when it emulates cmpxchg16b, and the guest's kernel then panics with a double fault.
PROCESSOR = "Nehalem,-cx16"
NO_ANSWER = 255

Answer = dict[str, Any]


def send(stream: TextIO, command: str, arguments: dict[str, object]) -> None:
    print(json.dumps({"execute": command, "arguments": arguments}), file=stream, flush=True)


@dataclass(frozen=True)
class Machine:
    site: Site
    name: str

    @property
    def number(self) -> int:
        return NAMES.index(self.name) + 1

    def address(self, network: int = CLUSTER_NETWORK) -> str:
        return f"{NETWORKS[network]}.{self.number}"

    def make_disks(self) -> None:
        self._overlay("own", "image", "raw")
        for file, size in DISKS.values():
            with (self.site.folder / file.format(self.name)).open("wb") as disk:
                disk.truncate(size << 20)

    def is_on(self) -> bool:
        return self.site.process(self.name) is not None

    def on(self) -> None:
        """Switch the machine on, and wait until it runs commands. It continues from the site's snapshot, if any."""
        self._note("power on")
        if (self.site.folder / "memory").exists():
            self._wake()
        else:
            self.start("own", "root", f"systemd.hostname={self.name} systemd.setenv=MACHINE_NUMBER={self.number}")
            wait(lambda: self.holds("true"), f"{self.name} doesn't boot", 600)
        self._note("is up")

    def start(self, first_disk: str, second_disk: str, kernel_options: str = "", *qemu_options: str) -> None:
        """Start qemu. The machine boots from the first disk."""
        self._overlay("root", "snapshot", "qcow2")
        options = [*self._hardware(first_disk, second_disk).split(), *qemu_options]
        self.site.spawn(self.name, ["qemu-system-x86_64", *options, "-append", f"{KERNEL_OPTIONS} {kernel_options}"])

    def off(self) -> None:
        """Cut the power. That loses the page cache, but nothing that the machine has already sent to a disk."""
        self.site.kill(self.name)
        self._note("power off")

    def cut(self, network: int = CLUSTER_NETWORK) -> None:
        """Drop all frames from and to the machine. Its link stays up."""
        (self.site.folder / f"{self.name}.{network}.cut").touch()
        self._note(f"network {network} is cut")

    def mend(self, network: int = CLUSTER_NETWORK) -> None:
        (self.site.folder / f"{self.name}.{network}.cut").unlink(missing_ok=True)
        self._note(f"network {network} is mended")

    def set_disk(self, disk: str, works: bool) -> None:
        """Make every read and write of a disk fail on this machine, or work again."""
        node = {"driver": "raw", "node-name": disk, "file": f"{disk}-file" if works else "broken"}
        self.monitor("blockdev-reopen", {"options": [node]})
        self._note(f"the disk '{disk}' {'works' if works else 'fails'}")

    def monitor(self, command: str, arguments: dict[str, object] | None = None) -> Answer:
        """Send a command to qemu."""
        with self._connect("monitor") as stream:
            send(stream, "qmp_capabilities", {})
            send(stream, command, arguments or {})
            answers = (answer for answer in map(json.loads, stream) if answer.keys() & {"return", "error"})
            next(answers, None)
            return self._result(next(answers, {}))

    def attempt(self, script: str, timeout: float = 120) -> tuple[int, str]:
        """Run a script as root, and return its status and its output."""
        end = time.monotonic() + timeout
        # Debian's scripts for SysV would reload systemd for each unit that is enabled or disabled.
        words = ["-ec", f"exec 2>&1; export HOME=/root SYSTEMCTL_SKIP_SYSV=1; cd\n{script}"]
        try:
            started = self._ask("guest-exec", {"path": "/bin/bash", "arg": words, "capture-output": True})
            pause = 0.1
            while not (result := self._ask("guest-exec-status", {"pid": started["pid"]}))["exited"]:
                if time.monotonic() > end:
                    return NO_ANSWER, f"still running after {timeout} s"
                time.sleep(pause := min(pause * 1.5, 3))
        except (OSError, ValueError, Failure) as error:
            return NO_ANSWER, f"no answer: {error}"
        output = base64.b64decode(result.get("out-data", "")).decode(errors="replace")
        return result.get("exitcode", NO_ANSWER), output.rstrip()

    def run(self, script: str, timeout: float = 300) -> str:
        self.site.note(f"{self.name}$ {script.strip()}")
        status, output = self.attempt(script, timeout)
        if output:
            self.site.note(f"{self.name}> {output}")
        if status:
            command = textwrap.shorten(script, 100)
            raise Failure(f"'{command}' exits with {status} on {self.name}: {output[-1000:]}")
        return output

    def holds(self, script: str) -> bool:
        return self.attempt(script)[0] == 0

    def put(self, path: str, text: str) -> None:
        self.run(f"mkdir -p {Path(path).parent}; cat >{path} <<'END_OF_FILE'\n{text.strip()}\nEND_OF_FILE")

    def _wake(self) -> None:
        def is_loaded() -> bool:
            with contextlib.suppress(OSError):
                return bool(self.monitor("query-status")["status"] != "inmigrate")
            return False

        self.start("root", "own", SNAPSHOT_OPTIONS, "-incoming", "exec:cat memory")
        wait(is_loaded, f"{self.name} doesn't load the snapshot", 120)
        self.monitor("cont")
        self._ask("guest-ping", {})
        status, output = self.attempt(f"set {self.name} {self.number} {time.time()}\n{(GUEST / 'wake').read_text()}")
        if status:
            raise Failure(f"{self.name} doesn't come up: {output}")

    def _note(self, text: str) -> None:
        self.site.note(f"{self.name}: {text}")

    def _overlay(self, disk: str, base: str, base_format: str) -> None:
        words = ["qemu-img", "create", "-q", "-f", "qcow2", "-F", base_format, "-b", base, f"{self.name}.{disk}"]
        subprocess.run(words, cwd=self.site.folder, check=True)

    @contextlib.contextmanager
    def _connect(self, port: str) -> Iterator[TextIO]:
        with socket.socket(socket.AF_UNIX) as connection:
            connection.settimeout(60)
            self.site.connect(connection, f"{self.name}.{port}")
            with connection.makefile("rw") as stream:
                yield stream

    def _ask(self, command: str, arguments: dict[str, object]) -> Answer:
        """Send a command to qemu's agent in the guest."""
        with self._connect("agent") as stream:
            # The line may still hold the answer to a question that has timed out.
            mark = random.getrandbits(31)
            send(stream, "guest-sync", {"id": mark})
            if any(str(mark) in line for line in stream):
                send(stream, command, arguments)
            return self._result(json.loads(stream.readline() or "{}"))

    def _result(self, answer: Answer) -> Answer:
        if "return" not in answer:
            raise Failure(f"{self.name}: {answer.get('error', 'the machine is off')}")
        return dict(answer["return"])

    def _hardware(self, first_disk: str, second_disk: str) -> str:
        name = self.name
        options = f"""
            -name {name} -machine pc -accel tcg -cpu {PROCESSOR} -smp 1 -m 768 -nodefaults -display none
            -kernel kernel -initrd initrd
            -no-reboot -device i6300esb -action watchdog=reset -device vmgenid -device virtio-rng -device virtio-serial
            -qmp unix:{name}.monitor,server=on,wait=off -qmp unix:{name}.events
            -chardev socket,id=console,path={name}.console -device virtconsole,chardev=console
            -chardev socket,id=agent,path={name}.agent,server=on,wait=off
            -device virtserialport,chardev=agent,name=org.qemu.guest_agent.0
        """
        for port in ("power", *REPORTS):
            options += f" -chardev socket,id={port},path={name}.{port}"
            options += f" -device virtserialport,chardev={port},name={port}"
        for disk in (first_disk, second_disk):
            options += f" -drive if=none,id={disk},file={name}.{disk},format=qcow2,cache=unsafe"
            options += f" -device virtio-blk,drive={disk},serial={disk}"
        for disk, (file, _) in DISKS.items():
            options += f" -blockdev file,node-name={disk}-file,filename={file.format(name)},cache.no-flush=on"
            options += f" -blockdev raw,node-name={disk},file={disk}-file"
            options += f" -device virtio-blk,drive={disk},serial={disk},share-rw=on"
        options += " -blockdev blkdebug,node-name=broken,image.driver=null-co"
        options += ",inject-error.0.event=read_aio,inject-error.1.event=write_aio"
        # The cables end in Unix sockets, so the machines reach nothing but each other.
        for network in range(len(NETWORKS)):
            options += f" -netdev dgram,id=net{network},local.type=unix,local.path={name}.{network}"
            options += f",remote.type=unix,remote.path=switch.{network}"
            options += f" -device virtio-net,netdev=net{network},romfile="
        return options
