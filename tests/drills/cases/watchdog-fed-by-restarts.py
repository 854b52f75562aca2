"""A daemon that fails at each start does not keep the watchdog quiet.

Situation: the daemon of n2 is killed, and web goes on there. It is restarted every 3 s, but the port for
its metrics is taken.
Right result: n2 is reset before web starts elsewhere. (Or the daemon does without the port, and joins again.)
Rules: STON-6 (attempts to restart the daemon don't postpone the reset).
"""

NOT_UNDER_PACEMAKER = "Pacemaker leaves the watchdog to sbd, which needs a real device"
WATCHDOG = 25
SECONDS = 100
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive watchdog stonith:fence_watchdog
property stonith-watchdog-timeout=-1 have-watchdog=true
primitive web ocf:drill:Trace op monitor interval=5s
location web-home web 100: n2
"""
LISTEN = "import signal, socket; port = socket.create_server(('127.0.0.1', 9100)); signal.pause()"


def steps(c):
    c.start(web="n2")
    c.launch("n2", "listener", f'python3 -c "{LISTEN}"')
    c.wait(lambda: ":9100" in c.run("n2", "ss -ltn"), "the port is not taken")
    c.may_fence("n2")
    c.signal("n2", "KILL")
    for _ in range(40):
        if c.happens("n[13] web start done", within=3):
            return
        if c.is_on("n2") and not c.runs("n2"):
            c.start_daemon("n2", options="--metrics 9100")
    c.expect("n2" in c.online("n1") and c.where("web"), "web is not recovered, and n2 has not joined again")
