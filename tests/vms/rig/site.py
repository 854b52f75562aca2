"""The folder of one run, with its disks, sockets, processes and logs."""

import contextlib
import os
import select
import signal
import socket
import subprocess
import sys
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime
from pathlib import Path

NAMES = ("alice", "bob", "carol")
# Corosync and the clients use the first network. DRBD and iSCSI use the second.
NETWORKS = ("192.0.2", "198.51.100")
CLUSTER_NETWORK, STORAGE_NETWORK = range(len(NETWORKS))


@dataclass(frozen=True)
class Site:
    folder: Path

    def note(self, text: str, log: str = "events") -> None:
        """Append to a log, with the host's time."""
        with (self.folder / f"{log}.log").open("a") as file:
            file.write(f"{datetime.now().isoformat(timespec='milliseconds')} {text}\n")

    def read(self, log: str, since: float = 0) -> list[tuple[float, str]]:
        """The times and texts of a log's lines."""
        entries = []
        with contextlib.suppress(FileNotFoundError):
            # The last line may not be complete yet.
            for line in (self.folder / f"{log}.log").read_text().split("\n")[:-1]:
                stamp, _, text = line.partition(" ")
                with contextlib.suppress(ValueError):
                    entries.append((datetime.fromisoformat(stamp).timestamp(), text))
        return [(moment, text) for moment, text in entries if moment >= since]

    def connect(self, connection: socket.socket, name: str) -> None:
        # A socket's path may have only 107 bytes, and the folder's may be longer.
        folder = os.open(self.folder, os.O_PATH)
        try:
            connection.connect(f"/proc/self/fd/{folder}/{name}")
        finally:
            os.close(folder)

    def spawn(self, name: str, words: Sequence[str]) -> None:
        """Start a process that may outlive this one, so that the machines can be left on."""
        with (self.folder / "errors.log").open("a") as errors:
            process = subprocess.Popen(
                words,
                cwd=self.folder,
                env=os.environ | {"PYTHONPATH": os.pathsep.join(sys.path)},
                stdin=subprocess.DEVNULL,
                stdout=errors,
                stderr=errors,
                start_new_session=True,
            )
        (self.folder / f"{name}.pid").write_text(str(process.pid))

    def process(self, name: str) -> int | None:
        """The id of a spawned process, if it still runs."""
        with contextlib.suppress(OSError, ValueError):
            pid = int((self.folder / f"{name}.pid").read_text())
            # Another process may have got that id since.
            if Path(f"/proc/{pid}/cwd").samefile(self.folder):
                return pid
        return None

    def kill(self, name: str) -> None:
        if pid := self.process(name):
            with contextlib.suppress(ProcessLookupError), open(os.pidfd_open(pid), "rb") as process:
                signal.pidfd_send_signal(process.fileno(), signal.SIGKILL)
                # A machine can write to its disks until its last thread has ended.
                select.select([process], [], [])

    def close(self) -> None:
        """End all processes, and delete everything but the logs."""
        for name in ("switches", *NAMES):
            self.kill(name)
        for file in self.folder.glob("*"):
            if file.suffix != ".log":
                file.unlink()
