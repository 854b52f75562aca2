"""A site with many services behind two load balancers gets an answer to each health check.

Situation: two load balancers check each of 24 services on n2 four times a second, as the manual recommends. Meanwhile
the daemon stands still for a third of a second now and then, as on a busy virtual machine.
Right result: each check is answered with 200 within its two seconds.
Rules: NODE-74, EXEC-38.
"""

NOT_UNDER_PACEMAKER = "Pacemaker has no health checks"
SECONDS = 50
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
location home /web.*/ 100: n2
""" + "".join(f"primitive web{number} ocf:drill:Trace op monitor interval=10s\n" for number in range(24))
BALANCERS = """
import asyncio, time
async def check(service):
    reader, writer = await asyncio.open_connection("127.0.0.1", 9664)
    try:
        writer.write(f"GET /active/{service} HTTP/1.0\\r\\n\\r\\n".encode())
        return (await reader.read())[9:12].decode() or "closed"
    finally:
        writer.close()
async def watch(number, file):
    await asyncio.sleep(number / 48)
    end = time.monotonic() + 20
    while time.monotonic() < end:
        try:
            print(await asyncio.wait_for(check(f"web{number % 24}"), 2), file=file)
        except (OSError, asyncio.TimeoutError) as error:
            print(type(error).__name__, file=file)
        await asyncio.sleep(0.25)
async def main():
    with open("/srv/checks", "w") as file:
        await asyncio.gather(*(watch(number, file) for number in range(48)))
asyncio.run(main())
"""


def steps(c):
    c.boot(*c.nodes)
    c.start_daemon(*c.nodes, options="--metrics 9664")
    c.wait_online(*c.nodes)
    c.wait(lambda: all(c.where(f"web{number}") for number in range(24)), "the services don't start")
    c.settle()
    c.write("balancers.py", BALANCERS)
    c.launch("n2", "balancers", "python3 /srv/balancers.py")
    for _ in range(3):
        c.watch(4)
        c.run("n2", "daemon=$(cat /run/drill/daemon.pid); kill -STOP $daemon; sleep 0.33; kill -CONT $daemon")
    c.wait("n2 balancers ends 0", "the load balancers don't end")
    answers = c.read("checks").split()
    bad = [answer for answer in answers if answer != "200"]
    c.expect(answers and not bad, f"{len(bad)} of {len(answers)} checks fail: {sorted(set(bad))}")
