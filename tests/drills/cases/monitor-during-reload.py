"""No monitor runs during a reload.

Situation: a reloadable parameter of web changes. The reload takes longer than the interval of the monitor.
Right result: monitors pause until the reload is done, and then go on. web is not restarted.
Rules: EXEC-2 (monitors are cancelled before a reload), EXEC-24 (a reload calls reload-agent).
"""

NODES = 2
CONFIG = """
node 1: n1
node 2: n2
primitive power stonith:fence_drill params pcmk_host_list="n1 n2"
primitive web ocf:drill:Trace params level=1 op monitor interval=3s
location web-home web 100: n2
op_defaults timeout=60s
"""


def steps(c):
    c.start(web="n2")
    c.hold("n2", "web", "reload-agent")
    c.run("n1", "crm_resource --resource web --set-parameter level --parameter-value 2")
    c.wait("n2 web reload-agent begins", "web is not reloaded")
    c.mark()
    c.forbid("n. web stop begins", "web is restarted")
    c.expect(not c.happens("n2 web monitor begins", within=8), "a monitor runs during the reload")
    c.release("n2", "web", "reload-agent")
    c.wait("n2 web monitor done", "web is no longer monitored")
    c.settle()
