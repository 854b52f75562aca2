"""Routine commands don't make the health check of a healthy primary fail.

Situation: a load balancer asks the primary's node ten times a second, and drops all sessions at the first refusal, as
the manual recommends. Meanwhile somebody adds a resource, switches the maintenance on and off, restarts the daemon of
another node, cleans up, and refreshes the database. None of that touches the primary.
Right result: each answer is 200.
Rules: NODE-74.
"""

NOT_UNDER_PACEMAKER = "Pacemaker has no health checks"
SECONDS = 60
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive db ocf:drill:Asking op monitor interval=3s role=Promoted op monitor interval=4s role=Unpromoted
clone dbs db meta promotable=true
"""
AGENTS = {
    "Asking": """#!/bin/sh
[ "$1" != monitor ] || sleep 0.5 # it logs in to the database
exec /usr/lib/ocf/resource.d/drill/Trace "$@"
""",
}
BALANCER = """
import http.client, time
while True:
    try:
        connection = http.client.HTTPConnection("127.0.0.1", 9664, timeout=2)
        connection.request("GET", "/primary/db")
        answer = connection.getresponse()
        text = f"{answer.status} {answer.read().decode().strip()}"
    except OSError as error:
        text = repr(error)
    with open("/srv/checks", "a") as file:
        print(text, file=file)
    time.sleep(0.1)
"""


def steps(c):
    c.boot(*c.nodes)
    c.start_daemon(*c.nodes, options="--metrics 9664")
    c.wait_online(*c.nodes)
    c.run("n1", "crm_attribute --node n2 --lifetime reboot --name master-db --update 100")
    c.wait("n2 db promote done", "db is not promoted")
    c.settle()
    c.mark()
    c.forbid("n2 db (demote|stop) begins", "the primary is touched")
    c.write("balancer.py", BALANCER)
    c.launch("n2", "balancer", "python3 /srv/balancer.py")

    def restart_n1():
        c.stop_daemon("n1")
        c.start_daemon("n1")
        c.wait_online(*c.nodes)

    chores = {
        "a new resource": lambda: c.admin("n3", "configure primitive mail ocf:drill:Trace"),
        "the maintenance": lambda: c.admin("n3", "configure property maintenance-mode=true"),
        "its end": lambda: c.admin("n3", "configure property maintenance-mode=false"),
        "the restart of n1": restart_n1,
        "the cleanup": lambda: c.admin("n3", "resource cleanup db"),
        "the refresh": lambda: c.admin("n3", "resource refresh db"),
    }
    complaints = []
    for name, chore in chores.items():
        before = len(c.read("checks").splitlines())
        chore()
        c.watch(4)
        answers = c.read("checks").splitlines()[before:]
        c.expect(answers, "the load balancer does not ask")
        if bad := [answer for answer in answers if answer != "200 yes"]:
            complaints.append(f"{len(bad)} refusals after {name}, such as '{bad[0]}'")
    c.expect(not complaints, "; ".join(complaints))
