"""A dry run shows what a change does, and a blocked change is reported.

Situation: an administrator removes, restarts, moves and cleans up services, while one of them is unmanaged at times.
Right result: the agents do exactly what each dry run has listed. What can't succeed is refused, or fails with --wait.
Rules: NODE-24 (no healthy service restarts without a cause), EXEC-12 (a cleanup).
"""

import json

SECONDS = 70
NOT_UNDER_PACEMAKER = "it uses commands of pengine"
CANNOT_BEAR = {"busy-site": "the drill compares whole plans with the trace"}
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive ip ocf:drill:Trace op monitor interval=5s
primitive fs ocf:drill:Trace op monitor interval=5s
primitive httpd ocf:drill:Trace op monitor interval=5s
group web ip fs httpd
location web-home web 50: n1
primitive lock ocf:drill:Trace op monitor interval=5s
clone locks lock meta interleave=true
primitive vm ocf:drill:Trace op monitor interval=5s
order lock-vm Mandatory: locks vm
colocation vm-lock inf: vm locks
primitive db ocf:drill:Trace op monitor interval=5s op monitor interval=4s role=Promoted
clone dbc db meta promotable=true
location db-any dbc rule $role=Promoted 500: defined #uname
location db-home dbc role=Promoted 10: n1
primitive app ocf:drill:Trace op monitor interval=5s
colocation app-db inf: app dbc:Promoted
order db-app Mandatory: dbc:promote app:start
tag front app httpd
rsc_defaults resource-stickiness=100
"""
WORK = r"(?P<part>n. \w+ (start|stop|promote|demote)) done"


def change(c, words):
    """Make a change, and return its actions. They must be those of its dry run."""
    plan = json.loads(c.run("n2", f"pengine {words} --dry-run --output-as json 2>/dev/null"))
    steps = [step for step in plan["actions"] if step["action"] != "reload"]
    planned = [f"{step['node']} {step['resource']} {step['action']}" for step in steps]
    c.mark()
    c.run("n2", f"pengine {words} --wait")
    done = c.seen(WORK)
    c.expect(sorted(done) == sorted(planned), f"{words}: planned {planned}, done {done}")
    return done


def refused(c, words, reason):
    c.mark()
    result = c.attempt("n2", f"pengine {words}")
    c.expect(result.status == 1 and reason in result.output, f"{words}: {result}")
    c.expect(not c.seen(WORK), f"{words} has an effect: {c.seen(WORK)}")


def blocked_changes(c):
    change(c, "resource unmanage httpd")
    refused(c, "resource restart ip --wait", "held up by httpd")
    c.expect(change(c, "resource manage httpd") == [], "a refused restart runs later")
    change(c, "resource unmanage httpd")
    refused(c, "resource param ip password new --wait", "httpd")
    c.expect("ip should restart on n1" in c.run("n3", "pengine status"), "the status hides the blocked restart")
    c.expect(len(change(c, "resource manage httpd")) == 6, "the restart is forgotten")
    change(c, "resource unmanage fs")
    refused(c, "configure delete ip", "ip would not stop")
    change(c, "resource manage fs")
    refused(c, "resource restart ip --no-interruption", "restart httpd on n1")


def databases(c):
    c.crash("n1", "db")
    c.wait("n1 app start done", "db is not recovered")
    c.settle()
    c.expect("db  " in c.run("n2", "pengine resource failcount"), "the failure has no count")
    c.expect(change(c, "resource cleanup") == [], "a cleanup restarts something")
    c.expect(change(c, "resource restart dbc n3") == ["n3 db stop", "n3 db start"], "other instances restart")
    done = change(c, "resource move dbc n2 --promoted --once")
    c.expect(done == ["n1 app stop", "n1 db demote", "n2 db promote", "n2 app start"], f"wrong switch: {done}")
    c.expect("cli-" not in c.run("n2", "pengine configure show"), "--once leaves a constraint")
    reloads = len(change(c, "resource param db level 7") + c.seen("n. db reload-agent done"))
    c.expect(reloads == 3, "the demoted instance keeps its old parameters")
    c.expect(len(change(c, "resource restart dbc")) == 10, "the database doesn't restart once")
    c.mark()
    c.run("n2", "crm_resource --ban --master --resource dbc --lifetime PT5S")
    c.wait("n. db demote done", "the primary is not banned")
    c.settle()
    c.expect(not c.seen("n. db stop done"), "the ban stops the instance")


def held_primary(c):
    c.watch(5)
    c.run("n2", "pengine resource clear dbc && pengine resource move dbc n1 --promoted --wait")
    c.run("n2", "pengine node attribute set n1 master-db 10 --wait")
    refused(c, "resource move dbc n3 --promoted", "no promotion score")
    change(c, "resource maintenance app on")
    refused(c, "resource restart dbc", "would get stuck")
    c.attempt("n2", "pengine node standby n1 --wait")
    c.expect("try: pengine resource maintenance app off" in c.run("n2", "pengine status"), "the remedy is wrong")
    c.expect(change(c, "resource ban dbc n3") == ["n3 db stop"], "the hold of the primary holds a replica, too")
    c.run("n2", "pengine resource clear dbc && pengine node online n1 && pengine resource maintenance app off --wait")


def bans(c):
    change(c, "resource ban web n3")
    change(c, "resource move web")
    c.expect("web has no node to fail over to" in c.run("n1", "pengine status"), "the status hides the bans")
    change(c, "resource clear web")


def steps(c):
    c.start(httpd="n1", app="n1", lock="n1 n2 n3")
    c.settle()
    blocked_changes(c)
    c.mark()
    databases(c)
    held_primary(c)
    bans(c)
    c.expect(len(change(c, "resource stop front")) == 2, "a tag doesn't stand for its members")
    change(c, "resource start app httpd")
    c.expect(len(change(c, "configure delete fs")) == 3, "httpd does not restart without fs")
    c.expect(len(change(c, "resource delete locks")) == 5, "vm does not restart without lock")
