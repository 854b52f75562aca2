"""A start that is under way when its daemon crashes runs to its end, and is not repeated.

Situation: db is starting on n2, and the start takes long. The daemon of n2 is killed and restarted. app needs db.
Right result: nobody is fenced, db starts only once, and app starts after it.
"""

NOT_UNDER_PACEMAKER = "Pacemaker fences a node whose controller has ended"
CONFIG = """
node 1: n1
node 2: n2
primitive power stonith:fence_drill params pcmk_host_list="n1 n2"
primitive db ocf:drill:Trace op monitor interval=5s op start interval=0 timeout=120s meta target-role=Stopped
primitive app ocf:drill:Trace op monitor interval=5s
order db-first Mandatory: db app
location db-home db 100: n2
location app-home app 100: n1
"""


def steps(c):
    c.start()
    c.hold("n2", "db", "start")
    c.run("n1", "pengine resource start db")
    c.wait("n2 db start begins", "db does not start")
    c.mark()
    c.forbid("n. db (start|stop) begins", "the start is repeated or undone")
    c.signal("n2", "KILL")
    c.wait_ended("n2")
    c.start_daemon("n2")
    c.wait_online(*c.nodes)
    c.watch(3)
    c.expect(not c.seen("n. app start begins"), "app starts before db")
    c.release("n2", "db", "start")
    c.wait_running("app", "n1")
    c.wait_running("db", "n2")
