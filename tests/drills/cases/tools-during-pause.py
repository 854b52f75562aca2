"""The tools of agents answer while corosync waits for a lost node.

Situation: n3 loses power, so corosync delivers nothing for more than 30 s. Both other nodes use the tools meanwhile.
Right result: each tool answers before corosync has dropped n3. The updates take effect later.
Rules: EXEC-16 (a node answers from its own knowledge, and accepts transient attributes at once).
"""

TOKEN = 15
SECONDS = 55
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive web ocf:drill:Trace params level=high
property cluster-delay=77s
"""
QUESTIONS = {
    "crm_node -n": "{node}",
    "crm_mon -1": "web",
    "cibadmin --query": "web",
    "crm_attribute --name cluster-delay --query": "77s",
    "crm_attribute --node {node} --name rack --query": "seven",
    "crm_resource --resource web --get-parameter level": "high",
    "attrd_updater --name position --query": "42",
    "attrd_updater --name news --update 1": "",
    "crm_attribute --node {node} --name score --lifetime reboot --update 1": "",
}


def steps(c):
    c.start()
    for node in ("n1", "n2"):
        c.run(node, f"crm_attribute --node {node} --name rack --update seven")
        c.run(node, "attrd_updater --name position --update 42")
    c.wait(lambda: c.visible("n2", "position", asked_on="n1"), "the attribute is not set")
    c.may_fence("n3")
    c.power_off("n3")
    c.watch(1)
    for node in ("n1", "n2"):
        for command, answer in QUESTIONS.items():
            output = c.run(node, command.format(node=node))
            members = c.run(node, f"corosync-cmapctl -g runtime.members.{c.dress.node_id('n3')}.status")
            c.expect("joined" in members, f"'{command}' on {node} waits for the new members")
            c.expect(answer.format(node=node) in output, f"'{command}' on {node} answers '{output}'")
    c.wait(lambda: all(c.visible(node, "news") == "1" for node in ("n1", "n2")), "an update is lost", within=90)
