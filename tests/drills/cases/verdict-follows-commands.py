"""With capacities, status names each trouble of a service that was healthy, and forgets it afterwards.

Situation: services fail, are moved, banned, unmanaged and stopped, lose a ticket, and lack room.
Right result: status names each of these. --wait and --dry-run report the lack of room.
"""

import json

from rig.trace import record

TOKEN = 15
SECONDS = 80
NOT_UNDER_PACEMAKER = "it uses commands of pengine"
CONFIG = """
node 1: n1 utilization memory=8 attributes zone=a
node 2: n2 utilization memory=8 attributes zone=a
node 3: n3 utilization memory=8 attributes zone=b
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
property placement-strategy=balanced
primitive web ocf:drill:Trace op monitor interval=2s utilization memory=4
primitive mail ocf:drill:Trace op monitor interval=5s utilization memory=5
primitive shop ocf:drill:Trace op monitor interval=5s utilization memory=5
primitive big ocf:drill:Trace op monitor interval=5s utilization memory=6 meta target-role=Stopped
primitive booth ocf:drill:Trace op monitor interval=5s utilization memory=1
location web-home web 100: n1
location mail-home mail 100: n2
location shop-home shop 100: n3
rsc_ticket booth-ticket site: booth loss-policy=stop
rsc_defaults resource-stickiness=10
"""


def issues(c, node="n1"):
    """The subjects and texts of the problems and notes."""
    answer = c.ask(node, "pengine status --output-as json")
    c.expect(answer.output.startswith("{"), f"status answers: {answer.output[:200]}")
    status = json.loads(answer.output)
    return [json.dumps(issue) for issue in status["problems"] + status.get("notes", [])]


def names(c, word, when, node="n1"):
    found = c.happens(lambda: any(word in issue for issue in issues(c, node)), within=20)
    record(f"# {when}: {issues(c, node)}")
    c.expect(found, f"{when}, status doesn't name {word}")


def is_clean(c, when, node="n1"):
    c.expect(c.happens(lambda: not issues(c, node), within=20), f"{when}, status has {issues(c, node)}")


def steps(c):
    c.start(web="n1", mail="n2", shop="n3")
    names(c, "booth", "without the ticket")
    c.run("n2", "pengine ticket grant site --force --wait")
    is_clean(c, "with the ticket")
    c.crash("n1", "web")
    names(c, "web", "after a crash")
    c.run("n2", "pengine resource cleanup web --wait")
    is_clean(c, "after the cleanup")
    c.run("n1", "attrd_updater --name 'fail-count-mail#monitor_5000' --update INFINITY")
    record(f"# with only a fail count: {issues(c)}")
    c.run("n2", "pengine resource cleanup mail --wait")
    for do, word, undo in (
        ("resource ban mail n1", "mail", "resource clear mail"),
        ("resource move mail n2 --force", "mail", "resource clear mail"),
        ("resource unmanage shop", "shop", "resource manage shop"),
        ("resource maintenance shop on", "shop", "resource maintenance shop off"),
        ("node maintenance n3 on", "n3", "node maintenance n3 off"),
        ("node cordon n3", "n3", "node uncordon n3"),
        ("property maintenance-mode=true", "aintenance", "property maintenance-mode=false"),
        ("ticket standby site", "booth", "ticket activate site"),
        ("node standby n3 --force", "shop", "node online n3"),
        ("resource start big --force", "big", "resource stop big"),
    ):
        c.attempt("n2", f"pengine {do} --dry-run")
        c.run("n2", f"pengine {do}")
        names(c, word, f"after {do}")
        c.run("n2", f"pengine {undo} --wait")
        is_clean(c, f"after {undo}")
    preview = c.attempt("n2", "pengine resource start big --dry-run")
    c.expect("memory" in preview.output, "the preview doesn't name the lack of room")
    c.expect(c.attempt("n2", "pengine resource start big --wait").status, "--wait succeeds without room")
    c.run("n2", "pengine resource stop mail --wait")
    c.wait_running("big", "n2")
    is_clean(c, "with room for big")
    c.run("n2", "crm_attribute --node n2 --utilization --name memory --update 2")
    c.settle()
    record(f"# with a lowered capacity: {issues(c)}, big is on {c.where('big')}")
    names(c, "big", "with a lowered capacity")
