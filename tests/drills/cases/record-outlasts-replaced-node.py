"""The record of incidents and changes outlasts the nodes that have written it.

Situation: a person changes a password, and an agent writes more scores than a node keeps configurations. The
coordinator loses power while it runs web, and comes back as a blank machine. Then another node is replaced, too.
Right result: all nodes tell the change, the restart and both failovers, with the same downtime. No record has the
password. The node that has stayed can still undo the change.
Rules: NODE-100 (the record).
"""

import json
import shutil
from pathlib import Path

NOT_UNDER_PACEMAKER = "it is about a command of pengine"
SECONDS = 90
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive web ocf:drill:Trace op monitor interval=5s
primitive other ocf:drill:Trace
"""


def replace(c, node, helper):
    """The node loses power while it runs web, and a blank machine takes its place."""
    c.run(helper, f"pengine resource move web {node} --wait && pengine resource clear web")
    c.wait_running("web", node)
    c.settle()
    c.mark()
    c.may_fence(node)
    c.power_off(node)
    c.wait("n. web start done", "web does not start elsewhere")
    c.settle()
    c.may_fence()
    state = Path("/srv", node, "lib/pengine")
    shutil.rmtree(state)
    state.mkdir()
    c.boot(node)
    c.start_daemon(node)
    c.wait_online(*c.nodes)
    c.settle()


def steps(c):
    c.start()
    first, second, last = c.coordinator_first()
    c.run(last, "pengine configure rsc_defaults resource-stickiness=100")
    c.run(last, "pengine resource param other password hush-1234 --force --wait")
    number = json.loads(c.run(last, "pengine configure diff --output-as json"))["number"]
    c.run(last, "pengine resource restart web --wait")
    c.run(last, "for score in $(seq 60); do crm_master -r other -l forever -v $score; done")
    replace(c, first, last)
    replace(c, second, last)

    for command in ["history", "history --downtime --until 2100-01-01 | tail -n +2"]:
        c.wait(
            lambda command=command: len({c.run(node, f"pengine {command}") for node in c.nodes}) == 1,
            f"the nodes differ in '{command}'",
        )
    history = c.run(first, "pengine history")
    for words in ["(password)", "requested restart of resource web", f"{first} was fenced", f"{second} was fenced"]:
        c.expect(words in " ".join(history.split()), f"the history lacks '{words}': {history}")
    c.expect("crm_master" not in history, f"the history has scores: {history}")
    incidents = json.loads(c.run(second, "pengine history --incidents --output-as json"))["events"]
    lengths = [outage["length_ms"] for event in incidents for outage in event["outages"] if outage["service"] == "web"]
    c.expect(len(incidents) == len(lengths) == 2, f"there are not two failovers: {history}")
    downtime = json.loads(c.run(first, "pengine history --downtime --resource web --output-as json"))["services"]
    c.expect(downtime[0]["after_failures_ms"] == sum(lengths), f"the downtime is not {lengths}: {downtime}")
    for node in c.nodes:
        c.expect("hush" not in c.run(node, "cat /var/lib/pengine/record/*"), f"the record of {node} has the password")
        log = c.run(node, "pengine configure log")
        c.expect(f"\n{number} " in log, f"the log of {node} lacks change {number}: {log}")

    refusal = c.attempt(first, f"pengine configure undo {number} --yes").output
    c.expect("another node" in " ".join(refusal.split()), f"the new node does not say what it lacks: {refusal}")
    c.run(last, f"pengine configure undo {number} --yes --wait")
    c.expect("password" not in c.run(first, "pengine configure show other"), "the change is not undone")
