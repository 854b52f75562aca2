"""The operations of one resource never overlap.

Situation: db has two monitors. One of them hangs for a while, then a notification does, then a monitor again.
During the last one, db is told to stop.
Right result: nothing of db begins on that node meanwhile, except the stop. The cancelled monitor is no failure.
Rules: EXEC-1 (one operation of a resource at a time), EXEC-3 (a cancelled monitor is killed before the next operation).
"""

SECONDS = 45
NODES = 2
CONFIG = """
node 1: n1
node 2: n2
primitive power stonith:fence_drill params pcmk_host_list="n1 n2"
primitive db ocf:drill:Trace op monitor interval=2s op monitor interval=3s
clone dbs db meta notify=true
op_defaults timeout=120s
"""


def steps(c):
    c.start(db="n1 n2")
    c.hold("n1", "db", "monitor")
    c.watch(8)
    begun, ended = (len(c.seen(f"n1 db monitor {word}")) for word in ("begins", "done"))
    c.expect(begun - ended <= 1, "two monitors of db run at once")
    c.release("n1", "db", "monitor")

    c.hold("n1", "db", "pre-stop")
    c.run("n1", "crm_attribute --node n2 --name standby --update on")
    c.wait("n1 db pre-stop begins", "db gets no notification")
    c.watch(5)
    c.expect(c.seen("n1 db (?P<part>.*)")[-1] == "pre-stop begins", "a monitor runs during a notification")
    c.release("n1", "db", "pre-stop")
    c.wait("n1 db post-stop done", "db does not stop on n2")
    c.run("n1", "crm_resource --resource dbs --meta --set-parameter notify --parameter-value false")
    c.settle()

    c.hold("n1", "db", "monitor")
    c.hold("n1", "db", "stop")
    c.wait(lambda: c.seen("n1 db (?P<part>.*)")[-1] == "monitor begins", "db is not monitored")
    c.watch(1)
    c.admin("n1", "resource stop dbs")
    c.wait("n1 db stop begins", "the stop waits for a monitor that hangs")
    c.expect(c.attempt("n1", "pgrep -f '[T]race monitor'").status == 1, "the monitor still runs during the stop")
    c.release("n1", "db", "stop")
    c.settle()
    counts = [c.visible("n1", f"fail-count-db#monitor_{interval}") for interval in (2000, 3000)]
    c.expect(not any(counts), "the cancelled monitor counts as a failure")
