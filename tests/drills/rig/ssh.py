"""A stand-in for ssh between the machines of a drill. Its client passes its three streams to the rig."""

import json
import os
import socket
import subprocess
import threading

from .machine import Machine
from .site import SHARED

SOCKET = SHARED / "ssh/socket"
CLIENT = f"""#!/usr/bin/python3 -IS
import json, socket, sys
with socket.socket(socket.AF_UNIX, socket.SOCK_SEQPACKET) as rig:
    rig.connect({str(SOCKET)!r})
    socket.send_fds(rig, [json.dumps(sys.argv[sys.argv.index("--") + 1 :]).encode()], [0, 1, 2])
    sys.exit(int(rig.recv(16)))
"""
UNREACHABLE = 255


def serve(machines: list[Machine]) -> None:
    SOCKET.parent.mkdir()
    SOCKET.with_name("ssh").write_text(CLIENT)
    SOCKET.with_name("ssh").chmod(0o755)
    os.environ["PATH"] = f"{SOCKET.parent}:{os.environ['PATH']}"
    listener = socket.socket(socket.AF_UNIX, socket.SOCK_SEQPACKET)
    listener.bind(str(SOCKET))
    listener.listen()

    def accept() -> None:
        while True:
            threading.Thread(target=answer, args=(listener.accept()[0], machines), daemon=True).start()

    threading.Thread(target=accept, daemon=True).start()


def answer(client: socket.socket, machines: list[Machine]) -> None:
    message, streams, _, _ = socket.recv_fds(client, 1 << 16, 3)
    address, command = json.loads(message)
    machine = next((machine for machine in machines if address in machine.addresses and machine.pid), None)
    if machine:
        words = [*machine.enter(), "sh", "-c", command]
        status = subprocess.call(words, stdin=streams[0], stdout=streams[1], stderr=streams[2])
    else:
        os.write(streams[2], f"ssh: connect to host {address} port 22: No route to host\n".encode())
        status = UNREACHABLE
    for stream in streams:
        os.close(stream)
    with client:
        client.send(str(status).encode())
