"""The ACLs of the user in CIB_user apply to pengine itself, and on a remote node.

Situation: viewer may read everything but a password. Root names that user on a cluster node and on a remote node.
Right result: no command shows the password or changes anything. The same commands do without the name.
Rules: IPC-6, REMOTE-53.
"""

NODES = 2
REMOTES = 1
NOT_UNDER_PACEMAKER = "it is about pengine's own commands"
NEEDS = ["/usr/sbin/crm_attribute"]
CONFIG = """
node 1: n1
node 2: n2
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 r1"
primitive r1 ocf:pacemaker:remote op monitor interval=5s timeout=15s
primitive web ocf:drill:Trace params password=hush-1234 op monitor interval=5s
role reader read xpath:/cib deny xpath:"//nvpair[@name='password']"
acl_target viewer reader
property enable-acl=true
"""
QUERIES = [("n2", "pengine cib query"), ("n2", "cibadmin --query"), ("r1", "cibadmin --query")]
CHANGES = [
    ("n2", "pengine resource stop web"),
    ("n2", "pengine resource refresh web"),
    ("n2", "pengine configure property batch-limit=9"),
    ("n2", "attrd_updater --name rack --update 7"),
    ("n2", "/usr/sbin/crm_attribute --node n2 --lifetime reboot --name row --update 7"),
    ("r1", "crm_attribute --node r1 --name shelf --update 7"),
]


def steps(c):
    c.start()
    for node, command in QUERIES:
        c.expect("hush-1234" in c.run(node, command), f"'{command}' on {node} hides the password from root")
        c.expect("hush-1234" not in c.run(node, f"CIB_user=viewer {command}"), f"'{command}' on {node} shows it")
    for node, command in CHANGES:
        c.expect(c.attempt(node, f"CIB_user=viewer {command}").status != 0, f"viewer may run '{command}' on {node}")
        c.run(node, command)
    history = c.attempt(c.coordinator_first()[0], "CIB_user=viewer pengine history")
    c.expect(history.status != 0, "viewer sees the history, although it has hidden parameters")
