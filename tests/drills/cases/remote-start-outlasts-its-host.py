"""A slow start on a remote node goes on when its host loses power.

Situation: web takes longer to start on r1 than its probe may take, and n2, which runs the connection, fails meanwhile.
Right result: another node connects, web starts without a failure, and only n2 is fenced.
Rules: REMOTE-30.
"""

NOT_UNDER_PACEMAKER = "the longer timeout of the probe is our own rule"
REMOTES = 1
SECONDS = 50
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3 r1"
primitive r1 ocf:pacemaker:remote op monitor interval=5s timeout=15s
location r1-host r1 100: n2
primitive web ocf:drill:Trace meta target-role=Stopped op monitor interval=0 timeout=5s op monitor interval=5s
location web-home web inf: r1
property cluster-delay=8s
op_defaults timeout=120s
"""


def steps(c):
    c.start()
    c.settle()
    c.forbid("r1 web stop begins", "web is interrupted")
    c.hold("r1", "web", "start")
    c.run("n1", "pengine resource start web")
    c.wait("r1 web start begins", "web does not start")
    c.may_fence("n2")
    c.power_off("n2")
    c.wait("n. fence power reboot n2 done", "n2 is not fenced")
    c.watch(18)
    c.release("r1", "web", "start")
    c.wait("r1 web monitor done", "web is not monitored")
