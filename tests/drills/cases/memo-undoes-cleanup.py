"""A cleanup that is made while a crashed daemon is away still holds when it returns.

Situation: web has failed on n2, and has moved. In maintenance, the daemon of n2 is killed and stays away for 15 s. The
administrator cleans web up, starts the daemon, and ends the maintenance.
Right result: n2 has no fail count, and web returns to it.
Rules: NODE-52.
"""

SECONDS = 60
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive web ocf:drill:Trace op monitor interval=3s meta migration-threshold=1
location web-home web 100: n2
location web-next web 50: n1
property stonith-enabled=false
"""


def steps(c):
    c.start(web="n2")
    c.crash("n2", "web")
    c.wait_running("web", "n1")
    c.admin("n1", "configure property maintenance-mode=true")
    c.settle()
    c.signal("n2", "KILL")
    c.wait_ended("n2")
    c.watch(15)
    c.run("n1", "crm_resource --cleanup --resource web")
    c.start_daemon("n2")
    c.wait_online(*c.nodes)
    c.settle()
    c.admin("n1", "configure property maintenance-mode=false")
    c.attribute("n2", "fail-count-web#monitor_3000")
    c.wait_running("web", "n2", within=20)
