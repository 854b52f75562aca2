"""An agent whose file is on a share that hangs holds up no other service.

Situation: the agent of app lies on a network share, and app has long timeouts for that reason. The share hangs for
40 seconds, so starting that agent blocks. Just before, mail has begun a stop that takes a few seconds.
Right result: mail moves. web is still monitored and is left alone, and nobody is fenced.
Rules: EXEC-39.
"""

SECONDS = 80
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive app ocf:drill:Shared op monitor interval=2s timeout=120s
primitive web ocf:drill:Trace op monitor interval=3s timeout=20s
primitive mail ocf:drill:Trace op monitor interval=5s op stop interval=0 timeout=60s
location home /app|web|mail/ 100: n2
"""
AGENTS = {"Shared": '#!/bin/sh\nexec /usr/lib/ocf/resource.d/drill/Trace "$@"\n'}
AGENT = "/usr/lib/ocf/resource.d/drill/Shared"
# While a process has a write lease on a file, everybody else who opens or runs it has to wait.
HANG = """
import fcntl, os, signal, time
signal.signal(signal.SIGIO, signal.SIG_IGN)
file = os.open("/run/share-agent", os.O_RDONLY)
while True:
    try:
        fcntl.fcntl(file, fcntl.F_SETLEASE, fcntl.F_WRLCK)
        break
    except BlockingIOError:
        time.sleep(0.05)
open("/run/drill/share-hangs", "w").close()
time.sleep(40)
"""


def steps(c):
    c.boot(*c.nodes)
    c.run("n2", f"cp {AGENT} /run/share-agent && mount --bind /run/share-agent {AGENT}")
    c.start_daemon(*c.nodes)
    c.wait_online(*c.nodes)
    for service in ("app", "web", "mail"):
        c.wait_running(service, "n2")
    c.settle()
    c.mark()
    c.forbid("n. (app|web) stop begins", "a healthy service is stopped")
    c.hold("n2", "mail", "stop")
    c.run("n1", "crm_resource --resource mail --move --node n1")
    c.wait("n2 mail stop begins", "mail does not stop")
    c.write("hang.py", HANG)
    c.launch("n2", "share", "python3 /srv/hang.py")
    c.wait(c.file("n2", "share-hangs").exists, "the share does not hang")
    c.watch(4)
    c.release("n2", "mail", "stop")
    is_prompt = c.happens("n1 mail start done", within=25)
    c.wait("n2 share ends 0", "the share does not come back")
    c.wait_running("mail", "n1")
    c.watch(6)
    c.expect(is_prompt, "mail stays down until the share is back")
