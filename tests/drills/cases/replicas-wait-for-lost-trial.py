"""Replicas keep the old version after the node that was trying the new one is lost.

Situation: web gets a new parameter, and the first node to restart it loses power during the start. The clone then goes
into maintenance and back, and the daemons of both other nodes crash in turn. Finally, an administrator cleans web up.
Right result: no other replica restarts until the cleanup, and status says why. Then they restart one at a time.
Rules: NODE-93.
"""

NOT_UNDER_PACEMAKER = "Pacemaker ignores min-available"
SECONDS = 60
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive web ocf:drill:Trace params password=old op monitor interval=3s
clone webs web meta min-available=1
op_defaults timeout=300s
"""


def lose_trial(c):
    """Give web a new version, and cut the power of the node that tries it. Return the other nodes."""
    for node in c.nodes:
        c.hold(node, "web", "start")
    c.run("n1", "pengine configure set web.password=new")
    c.wait("n. web start begins", "no replica tries the new version")
    lost = c.seen("(?P<part>n.) web start begins")[0]
    waiting = [node for node in c.nodes if node != lost]
    for node in waiting:
        c.release(node, "web", "start")
    c.forbid(f"({'|'.join(waiting)}) web stop begins", "a second replica gets the unproven version")
    c.may_fence(lost)
    c.power_off(lost)
    c.wait(f"n. fence power reboot {lost} done", f"{lost} is not fenced")
    c.may_fence()
    c.settle()
    return waiting


def steps(c):
    c.start(web="n1 n2 n3")
    first, second = lose_trial(c)
    status = c.run(first, "pengine status")
    c.expect("web waits to restart" in status, f"status says: {status}")
    for state in ("on", "off"):
        c.run(first, f"pengine resource maintenance webs {state}")
        c.settle()
    for node in (first, second):
        c.signal(node, "KILL")
        c.wait_ended(node)
        c.start_daemon(node)
        c.wait_online(first, second)
        c.settle()

    c.mark()
    c.run(first, "pengine resource cleanup web")
    c.wait(lambda: len(c.seen("n. web start done")) == 2, "the rollout does not go on after a cleanup")
    c.settle()
    order = c.seen("n. web (?P<part>stop begins|start done)")
    c.expect(order == ["stop begins", "start done"] * 2, f"wrong steps: {order}")
