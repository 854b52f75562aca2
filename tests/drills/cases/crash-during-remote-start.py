"""A slow start and a promotion on a remote node go on after a crash of its host's daemon.

Situation: web takes longer to start on r1 than its probe may take, and the daemon of n2 crashes meanwhile. It crashes
again while db is promoted on r1.
Right result: web starts without a failure, all instances of db hear of the promotion, and nobody is fenced.
Rules: NODE-54, REMOTE-30.
"""

NOT_UNDER_PACEMAKER = "Pacemaker fences a node whose controller has ended"
REMOTES = 1
SECONDS = 50
CANNOT_BEAR = {"crash": "it would be the third one, which gets a node fenced"}
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3 r1"
primitive r1 ocf:pacemaker:remote op monitor interval=5s timeout=15s
location r1-host r1 inf: n2
primitive web ocf:drill:Trace meta target-role=Stopped op monitor interval=0 timeout=5s op monitor interval=5s
location web-home web inf: r1
primitive db ocf:drill:Trace op monitor interval=5s role=Promoted op monitor interval=6s role=Unpromoted
clone dbs db meta promotable=true notify=true
property cluster-delay=8s
op_defaults timeout=120s
"""


def steps(c):
    c.start()
    c.settle()
    c.forbid("r1 (web|db) (stop|demote) begins", "a service is interrupted")
    c.hold("r1", "web", "start")
    c.run("n1", "pengine resource start web")
    c.wait("r1 web start begins", "web does not start")
    c.crash_daemon("n2")
    c.watch(18)
    c.release("r1", "web", "start")
    c.wait("r1 web monitor done", "web is not monitored")

    c.hold("r1", "db", "promote")
    c.run("n1", "crm_attribute --node r1 --lifetime reboot --name master-db --update 100")
    c.wait("r1 db promote begins", "db is not promoted")
    c.crash_daemon("n2")
    c.release("r1", "db", "promote")
    for node in [*c.nodes, "r1"]:
        c.wait(f"{node} db post-promote done", f"{node} does not hear of the promotion")
