"""A fence device on a member that can't be fenced is not reported as stopped.

Situation: the stop of web fails on n2, and fencing fails. The device spare on n2 is then disabled.
Right result: status reports that spare can't stop, and explain names the fencing, both for the cluster and for its
saved CIB. When the fencing works, web moves.
"""

NOT_UNDER_PACEMAKER = "it uses commands of pengine"
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive spare stonith:fence_drill params pcmk_host_list=n3 label=spare
primitive web ocf:drill:Trace op monitor interval=2s
location web-home web 100: n2
location spare-home spare 100: n2
location power-home power 100: n1
"""


def steps(c):
    c.start(web="n2")
    c.may_fence("n2")
    c.set_device("power", "fails")
    c.make_fail("n2", "web", "stop")
    c.crash("n2", "web")
    c.wait("n. fence power reboot n2 fails", "nobody tries to fence n2")
    c.run("n1", "crm_resource --resource spare --meta --set-parameter target-role --parameter-value Stopped")
    c.watch(2)
    c.run("n1", "cibadmin --query >/srv/state.xml")
    for source in ("", "/srv/state.xml"):
        status = c.attempt("n1", f"pengine status {source}").output
        c.expect("spare should stop on n2" in status, f"'status {source}' doesn't name the stop of spare")
        answer = c.attempt("n1", f"pengine explain spare {source}").output
        c.expect("until n2 is fenced" in answer, f"'explain spare {source}' doesn't name the fencing")
    c.set_device("power", "works")
    c.wait("n[13] web start done", "web does not move")
