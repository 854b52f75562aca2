"""A rollback restarts nothing, and lets the same version be tried again.

Situation: web gets a new parameter, and the first node to restart it loses power during the start. An administrator
sets the old value, and later the new one again. This time the start fails. Then the lost node returns, and the new
version works there.
Right result: the rollback restarts no replica. The second attempt takes down only one of them. The last replica
restarts once the new version serves on the node that has returned.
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
    """Give web a new version, and cut the power of the node that tries it. Return that node, and then the others."""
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
    return lost, *waiting


def steps(c):
    c.start(web="n1 n2 n3")
    lost, first, second = lose_trial(c)
    c.run(first, "pengine configure set web.password=old --wait")
    c.settle()

    c.mark()
    c.make_fail(first, "web", "start")
    c.make_fail(second, "web", "start")
    c.run(first, "pengine configure set web.password=new")
    c.wait("n. web start fails", "the version gets no second trial after the rollback")
    c.settle()
    c.expect(len(c.where("web")) == 1, "the failing version has gone to both replicas")
    survivor = c.where("web")[0]

    c.mark()
    for node in (first, second):
        c.make_work(node, "web", "start")
    c.boot(lost)
    c.start_daemon(lost)
    c.wait(f"{survivor} web start done", "the rollout does not go on although the new version works")
    order = c.seen("(?P<part>n. web (stop begins|start done))")
    c.expect(
        order == [f"{lost} web start done", f"{survivor} web stop begins", f"{survivor} web start done"],
        f"wrong steps: {order}",
    )
