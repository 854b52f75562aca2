"""A node without quorum doesn't undo a change that the cluster has acknowledged with quorum.

Situation: n3 is cut off. Before it is fenced, an agent there writes two permanent attributes, as those of databases do.
On the side with quorum an administrator stops web for good. Then n3 boots and joins.
Right result: web stays stopped.
Rules: NODE-26 (which of two configurations wins).
"""

NOT_UNDER_PACEMAKER = "there the higher epoch wins, even if it was reached without quorum"
SECONDS = 60
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3" before=6
primitive web ocf:drill:Trace op monitor interval=5s
location web-home web 100: n2
"""


def steps(c):
    c.start(web="n2")
    c.may_fence("n3")
    c.cut_link("n3")
    c.wait("n. fence power reboot n3 begins", "n3 is not fenced")
    for state in ("alone", "stopping"):
        c.run("n3", f"crm_attribute --node n3 --lifetime forever --name db-state --update {state}")
    c.wait("n. fence power reboot n3 done", "n3 is not fenced")
    c.admin("n1", "resource stop web")
    c.wait_running("web")

    c.mark()
    c.may_fence()
    c.forbid("n. web start begins", "the acknowledged stop of web is lost")
    c.boot("n3")
    c.start_daemon("n3")
    c.wait_online(*c.nodes)
    c.settle()
