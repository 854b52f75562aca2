"""Forgotten copies of crm_mon don't lock the administrator and other programs out.

Situation: a cron job on n2 starts Pacemaker's crm_mon as a daemon that writes a status page, and never ends the last
one. After three days there are 72. Then a program there uses Pacemaker's tools to read the CIB, to move web, and to
ask about fencing.
Right result: each command works, and web moves.
Rules: EXEC-38.
"""

NEEDS = ["/usr/sbin/crm_mon"]
SECONDS = 60
CANNOT_BEAR = {"busy-site": "72 copies of Pacemaker's crm_mon that keep drawing 200 services use up the processor"}
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive web ocf:drill:Trace op monitor interval=5s
location web-home web 100: n2
"""
WATCHERS = """for number in $(seq 72); do
    /usr/sbin/crm_mon --daemonize --pid-file /run/watcher-$number --output-as html --output-to /run/page-$number
    sleep 0.1
done >/dev/null 2>&1 </dev/null"""
COMMANDS = ["cibadmin --query --scope nodes", "stonith_admin --history n1", "crm_resource --resource web --move -N n1"]


def steps(c):
    c.start(web="n2")
    c.attempt("n2", WATCHERS)
    c.watch(8)
    c.attempt("n2", "pgrep --count crm_mon")
    for command in COMMANDS:
        c.run("n2", f"timeout 30 /usr/sbin/{command}")
    c.wait_running("web", "n1")
