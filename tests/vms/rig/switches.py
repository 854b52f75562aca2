"""The network switches and the power switch of a site. They run as a process in its folder, and also write its logs.

A machine that is fenced or resets itself stays off until the test switches it on. Like a server that takes minutes to
boot, it can then not take its service back before another node has shown that it can take over.
"""

import contextlib
import json
import os
import socket
import sys
import threading
from pathlib import Path
from typing import TextIO

from common import wait

from .machine import REPORTS, Machine
from .site import NAMES, NETWORKS, Site

POWER_LOCK = threading.Lock()


def start(site: Site) -> None:
    site.spawn("switches", [sys.executable, "-B", "-m", __name__])
    wait((site.folder / "ready").exists, "the switches don't start", 60, pause=0.1)


def switch_frames(network: int) -> None:
    with socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM) as switch:
        switch.bind(f"switch.{network}")
        while True:
            frame, source = switch.recvfrom(65536)
            is_broadcast = frame[0] & 1
            for name in NAMES if is_broadcast else NAMES[frame[5] - 1 : frame[5]]:
                target = f"{name}.{network}"
                if target == source or os.path.exists(f"{source}.cut") or os.path.exists(f"{target}.cut"):
                    continue
                # A machine that is off or slow must not hold up the others.
                with contextlib.suppress(OSError), socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM) as cable:
                    cable.settimeout(0.02)
                    cable.connect(target)
                    cable.send(frame)


def switch_power(machine: Machine, stream: TextIO) -> None:
    """Answer the requests of `fence_vms`."""
    for line in stream:
        request, action, target = line.split()
        is_fencing = action in ("off", "reboot") and target in NAMES
        # If two machines fence each other, only the first succeeds.
        with POWER_LOCK:
            if is_fencing and machine.is_on():
                machine.site.note(f"{machine.name}: fences {target}")
                Machine(machine.site, target).off()
        os.write(stream.fileno(), f"{request} {0 if is_fencing or action == 'monitor' else 1}\n".encode())


def follow_events(machine: Machine, stream: TextIO) -> None:
    os.write(stream.fileno(), b'{"execute": "qmp_capabilities"}\n')
    for message in map(json.loads, stream):
        if message.get("event") == "WATCHDOG":
            machine.site.note(f"{machine.name}: the watchdog fires")
        elif message.get("event") == "SHUTDOWN":
            machine.site.note(f"{machine.name}: {message['data']['reason']}")


def serve_port(machine: Machine, port: str, listener: socket.socket) -> None:
    while True:
        connection, _ = listener.accept()
        with contextlib.suppress(OSError, ValueError), connection, connection.makefile(errors="replace") as stream:
            if port == "power":
                switch_power(machine, stream)
            elif port == "events":
                follow_events(machine, stream)
            else:
                for line in stream:
                    # A power cut can leave half a line.
                    if line.endswith("\n") and line.strip():
                        machine.site.note(line.strip(), machine.name if port == "console" else port)


def serve(site: Site) -> None:
    for network in range(len(NETWORKS)):
        threading.Thread(target=switch_frames, args=(network,)).start()
    for name in NAMES:
        for port in ("console", "events", "power", *REPORTS):
            listener = socket.socket(socket.AF_UNIX)
            listener.bind(f"{name}.{port}")
            listener.listen()
            threading.Thread(target=serve_port, args=(Machine(site, name), port, listener)).start()
    (site.folder / "ready").touch()


if __name__ == "__main__":
    serve(Site(Path.cwd()))
