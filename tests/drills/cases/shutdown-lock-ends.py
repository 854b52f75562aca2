"""An administrator or a time limit ends a shutdown lock.

Situation: n2 shuts down, and web and db are locked to it. Somebody refreshes web on n2, and later sets a limit.
Right result: web starts on n1 after the refresh, and db only after the limit.
Rules: NODE-15 (a refresh that names resource and node ends a lock, and so does shutdown-lock-limit).
"""

NODES = 2
CONFIG = """
node 1: n1
node 2: n2
primitive power stonith:fence_drill params pcmk_host_list="n1 n2"
primitive web ocf:drill:Trace op monitor interval=5s
location web-home web 100: n2
primitive db ocf:drill:Trace op monitor interval=5s
location db-home db 100: n2
property shutdown-lock=true
"""


def steps(c):
    c.start(web="n2", db="n2")
    c.stop_daemon("n2")
    c.run("n2", "corosync-cfgtool -H")
    c.settle()
    c.expect(not c.seen("n1 .* start begins"), "the services do not wait for n2")
    c.run("n1", "crm_resource --refresh --resource web --node n2")
    c.wait_running("web", "n1")
    c.settle()
    c.expect(not c.where("db"), "the refresh of web has ended the lock of db")
    c.run("n1", "crm_attribute --name shutdown-lock-limit --update 25s")
    c.wait_running("db", "n1")
