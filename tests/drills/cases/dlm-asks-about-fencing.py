"""Other programs can learn that a node was fenced, and can ask for it again.

Situation: n2 loses power and is fenced. A lock manager would now look into the history, or ask for fencing itself.
Right result: `stonith_admin --history` shows the fencing, and `stonith_admin --reboot` exits with 0.
Not judged: dlm_stonith itself, because a program of one's own in dlm.conf would do as well.
Rules: STON-41 (the history lists successful fencing), STON-37 (a request works for a node that is down).
"""

CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive web ocf:drill:Trace op monitor interval=5s
location web-home web 100: n2
"""


def steps(c):
    c.start(web="n2")
    before = c.attempt("n1", "stonith_admin --history n2").output
    c.may_fence("n2")
    c.power_off("n2")
    c.wait("n[13] web start done", "web does not start elsewhere")
    c.settle()
    faults = []
    after = c.run("n1", "stonith_admin --history n2")
    if after == before or "n2" not in after:
        faults.append("the history does not show the fencing")
    if status := c.attempt("n1", "stonith_admin --reboot n2").status:
        faults.append(f"stonith_admin --reboot exits with {status} for a node that is already fenced")
    c.expect(not faults, "; ".join(faults))
