"""The transient attributes of a node end with its daemon.

Situation: two nodes have a promotion score and a private attribute. One restarts its daemon, and the other loses power.
Right result: their transient attributes are gone. A permanent one, set with crm_master, stays.
Rules: ATTR-2 (a node that leaves or is lost keeps no transient attribute), ATTR-12 (the lifetimes of the tools).
"""

CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive web ocf:drill:Trace
"""


def steps(c):
    def values(node):
        return [c.visible(node, "master-db", asked_on=stayer), c.attribute(node, "position", asked_on=stayer)]

    c.start()
    stayer, leaver, lost = c.coordinator_first()
    for node in (leaver, lost):
        c.run(node, "OCF_RESOURCE_INSTANCE=db crm_attribute --promotion --update 10")
        c.run(node, "attrd_updater --name position --update 42 --private")
    c.run(leaver, "OCF_RESOURCE_INSTANCE=cache crm_master -v 7")
    c.wait(lambda: values(leaver) == values(lost) == ["10", "42"], "the attributes are not set")

    c.stop_daemon(leaver)
    c.start_daemon(leaver)
    c.wait_online(*c.nodes)
    c.settle()
    c.expect(not any(values(leaver)), f"after a restart {leaver} has {values(leaver)}")
    kept = c.attempt(stayer, f"crm_attribute --node {leaver} --name master-cache --lifetime forever --query --quiet")
    c.expect(kept.output == "7", "the score of crm_master is not permanent")

    c.may_fence(lost)
    c.power_off(lost)
    c.wait(f"n. fence power reboot {lost} done", f"{lost} is not fenced")
    c.wait(lambda: not any(values(lost)), f"{lost} keeps attributes after its fencing", within=20)
