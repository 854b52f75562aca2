"""The clients and health checks of a busy site on one machine. The argument is their number.

Half of them are health checks, a quarter follow the events, and a quarter ask again and again where a service runs.
"""

import asyncio
import contextlib
import json
import random
import sys

SOCKET = "/run/pengine/socket"
PORT = 9664


async def check_health(number: int) -> None:
    reader, writer = await asyncio.open_connection("127.0.0.1", PORT)
    with contextlib.closing(writer):
        writer.write(f"GET /active/busy{number} HTTP/1.0\r\n\r\n".encode())
        await reader.read()


async def ask(request: dict[str, object], is_endless: bool) -> None:
    reader, writer = await asyncio.open_unix_connection(SOCKET, limit=2**24)
    with contextlib.closing(writer):
        writer.write(json.dumps(request).encode() + b"\n")
        while await reader.readline() and is_endless:
            pass


async def visit(number: int) -> None:
    chance = random.Random(number)
    while True:
        is_check = number % 2 == 0
        await asyncio.sleep(chance.uniform(0.5, 1.5) * (4 if is_check else 20))
        with contextlib.suppress(OSError):  # the daemon isn't there, or has no health checks
            if is_check:
                await check_health(number)
            elif number % 4 == 1:
                await ask({"request": "follow"}, is_endless=True)
            else:
                await ask({"request": "agent", "agent": "locate", "resource": f"busy{number}"}, is_endless=False)


async def main(count: int) -> None:
    await asyncio.gather(*(visit(number) for number in range(count)))


if __name__ == "__main__":
    asyncio.run(main(int(sys.argv[1])))
