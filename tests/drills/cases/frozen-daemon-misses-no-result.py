"""An operation that ends while the daemon is frozen has not timed out.

Situation: the daemon of a single node stands still, as under a debugger or in heavy swapping. The stop of web ends
meanwhile. When the daemon goes on, the timeout of the stop is over.
Right result: the stop counts as a success, and the history lists it as one.
Rules: NODE-54 (the runner records the result of each operation).
"""

NOT_UNDER_PACEMAKER = "it uses commands of pengine"
NODES = 1
SECONDS = 25
CONFIG = """
node 1: n1
property fencing-enabled=false
primitive web ocf:drill:Trace op stop timeout=5s
"""


def steps(c):
    c.start(web="n1")
    c.hold("n1", "web", "stop")
    c.run("n1", "pengine resource stop web")
    c.wait("n1 web stop begins", "web is not stopped")
    c.signal("n1", "STOP")
    c.release("n1", "web", "stop")
    c.watch(7)
    c.signal("n1", "CONT")
    c.settle()
    actions = c.run("n1", "pengine history --actions")
    c.expect("stop of web on n1: done" in actions and "timed out" not in actions, f"the stop has failed: {actions}")
