"""A new parameter reaches instances that were demoted at different times.

Situation: two promotable clones switch over one after the other. Their password changes after a switchover, during a
slow demotion, and after a switchover under another coordinator.
Right result: each change restarts each instance of that clone, and none of the other.
Rules: EXEC-24.
"""

TOKEN = 15
NOT_UNDER_PACEMAKER = "Pacemaker does not restart a demoted instance for a new parameter"
SECONDS = 90
CONFIG = """
node 1: n1 utilization memory=8 attributes zone=a
node 2: n2 utilization memory=8 attributes zone=a
node 3: n3 utilization memory=8 attributes zone=b
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
property placement-strategy=balanced
primitive db ocf:drill:Trace params password=a utilization memory=1 \
    op monitor interval=5s op monitor interval=4s role=Promoted
clone dbs db meta promotable=true
primitive db2 ocf:drill:Trace params password=a utilization memory=1 \
    op monitor interval=5s op monitor interval=4s role=Promoted
clone db2s db2 meta promotable=true
op_defaults timeout=90s
"""


def steps(c):
    scores = iter(range(100, 10000, 100))

    def prefer(service, node):
        c.mark()
        c.run(node, f"attrd_updater --name master-{service} --update {next(scores)}")

    def switch(service, node):
        prefer(service, node)
        c.wait(f"{node} {service} promote done", f"{service} is not promoted on {node}")

    def change(service, when, held=None):
        c.mark()
        c.forbid(f"n. {'db2' if service == 'db' else 'db'} stop begins", "the other clone is restarted")
        c.run("n2", f"crm_resource -r {service} -p password -v p{next(scores)}")
        if held:
            c.watch(3)
            c.release(held, service, "demote")
        for node in c.nodes:
            c.wait(f"{node} {service} start done", f"{when}, {service} on {node} keeps the old password", within=25)
        c.settle()

    c.start(db="n1 n2 n3", db2="n1 n2 n3")
    switch("db", "n1")
    switch("db2", "n1")
    switch("db", "n2")
    change("db", "after a switchover")
    switch("db2", "n2")
    change("db", "after a switchover of the other clone")
    change("db2", "after a change of the other clone")
    c.hold("n2", "db", "demote")
    prefer("db", "n3")
    c.wait("n2 db demote begins", "db is not demoted")
    change("db", "during a demotion", held="n2")
    if not c.under_pacemaker:  # Pacemaker would fence the node
        c.hold("n2", "db2", "demote")
        prefer("db2", "n3")
        c.wait("n2 db2 demote begins", "db2 is not demoted")
        c.crash_daemon(c.coordinator_first()[0])
        c.release("n2", "db2", "demote")
        c.wait("n3 db2 promote done", "db2 is not promoted")
        change("db2", "under another coordinator")
