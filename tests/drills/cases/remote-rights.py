"""A remote node can't make the cluster's nodes run anything.

Situation: somebody on r1 tries to add a resource and an alert, to change a parameter, to switch fencing off, and to
put other nodes into standby or have them fenced.
Right result: the configuration stays as it is, and no node is fenced. r1 can still ban its own service.
Rules: REMOTE-53.
"""

NOT_UNDER_PACEMAKER = "Pacemaker allows a remote node everything"
NODES = 2
REMOTES = 1
CONFIG = """
node 1: n1
node 2: n2
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 r1"
primitive r1 ocf:pacemaker:remote op monitor interval=5s timeout=15s
primitive web ocf:drill:Trace op monitor interval=3s
primitive other ocf:drill:Trace op monitor interval=3s
location web-home web 100: r1
location other-home other 100: n1
"""
FORBIDDEN = [
    """cibadmin --modify --allow-create --scope resources --xml-text '<primitive id="x" class="lsb" type="x"/>'""",
    """cibadmin --modify --allow-create --scope configuration -X '<alerts><alert id="x" path="/x"/></alerts>'""",
    """cibadmin --delete --xml-text '<primitive id="power"/>'""",
    "crm_resource --resource web --set-parameter level --parameter-value 2",
    "crm_resource --resource other --ban --node n1",
    "crm_attribute --name stonith-enabled --update false",
    "crm_attribute --node n1 --name standby --update on",
]


def steps(c):
    c.start(web="r1", other="n1")
    c.forbid(".. other stop begins", "a service on another node is stopped")
    before = c.run("n1", "cibadmin --query --scope configuration")
    for command in FORBIDDEN:
        c.expect(c.attempt("r1", command).status != 0, f"'{command}' succeeds")
    # Pacemaker's tool doesn't show this refusal.
    c.attempt("r1", "attrd_updater --node n2 --name terminate --update true")
    c.watch(3)
    c.expect(c.run("n1", "cibadmin --query --scope configuration") == before, "the configuration has changed")
    c.expect(c.visible("n2", "terminate", asked_on="n1") is None, "r1 has asked for the fencing of n2")

    c.run("r1", "crm_resource --resource web --ban --node r1")
    c.wait("n. web start done", "r1 can't ban its own service")
