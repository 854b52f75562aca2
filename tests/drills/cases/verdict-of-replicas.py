"""With capacities, status names the troubles of replicas that were healthy.

Situation: agents set ID-repair, ID-note and ID-outage, and withdraw scores. Two replicas end up in one zone.
Right result: status names each of these while it lasts, also if the id of the primitive begins with master-.
Rules: NODE-73, NODE-91.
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
primitive pg-main ocf:drill:Trace op monitor interval=5s op monitor interval=4s role=Promoted utilization memory=1
clone pgs pg-main meta promotable=true
primitive master-db ocf:drill:Trace op monitor interval=5s op monitor interval=4s role=Promoted utilization memory=1
clone dbs master-db meta promotable=true
primitive web ocf:drill:Trace op monitor interval=5s utilization memory=1
clone webs web meta clone-max=2 spread-over=zone
rsc_defaults resource-stickiness=100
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


def score(c, node, primitive, value):
    c.run(node, f"attrd_updater --name master-{primitive} --update={value}")


def steps(c):
    c.start()
    for primitive in ("pg-main", "master-db"):
        for node, value in (("n1", 100), ("n2", 50), ("n3", 10)):
            score(c, node, primitive, value)
        c.wait(f"n1 {primitive} promote done", f"{primitive} is not promoted")
    is_clean(c, "at first")
    for node, end in (("n2", "repair"), ("n1", "repair"), ("n3", "note"), ("n1", "outage")):
        c.run(node, f"attrd_updater --name pg-main-{end} --update look-here")
        names(c, "look-here", f"with pg-main-{end} on {node}")
        c.run(node, f"attrd_updater --name pg-main-{end} --delete")
        is_clean(c, f"without pg-main-{end}")
    score(c, "n3", "pg-main", "-INFINITY")
    names(c, "pg-main", "with an unfit replica")
    score(c, "n3", "pg-main", 10)
    is_clean(c, "with a fit replica")
    c.run("n2", "attrd_updater --name pg-main-voters --update 'n1 n2'")
    names(c, "pg-main", "with too few voters")
    c.run("n2", "attrd_updater --name pg-main-voters --delete")
    is_clean(c, "without voters")
    c.run("n2", "pengine node standby n3 --wait")
    c.wait_running("web", "n1", "n2")
    record(f"# in standby: {issues(c)}")
    c.run("n2", "pengine node online n3 --wait")
    names(c, "web", "with both replicas in one zone")
    c.run("n2", "pengine resource rebalance --wait")
    is_clean(c, "after the rebalancing")
    c.run("n2", "attrd_updater --name master-db-repair --update look-here")
    names(c, "look-here", "with master-db-repair")
