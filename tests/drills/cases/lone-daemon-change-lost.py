"""A change that is acknowledged with quorum is not lost, even if only one daemon ran.

Situation: nothing fails. The daemons of n1 and n3 exit gracefully, and their corosyncs go on. So n2 has quorum alone.
There an administrator stops web for good, and ends the daemon. n1 and n3 start, and take two changes. Then n2 starts.
Right result: n2 refuses the stop, or web is stopped in the end.
"""

SECONDS = 60
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive web ocf:drill:Trace op monitor interval=5s
location web-home web 100: n2
property dc-deadtime=5s
"""


def steps(c):
    c.start(web="n2")
    c.stop_daemon("n1")
    c.stop_daemon("n3")
    status, answer = c.attempt("n2", f"{'crm' if c.under_pacemaker else 'pengine'} resource stop web")
    c.stop_daemon("n2")

    c.start_daemon("n1", "n3")
    c.wait_online("n1", "n3")
    for rack in (1, 2):
        c.run("n1", f"crm_attribute --node n1 --lifetime forever --name rack --update {rack}")
    c.start_daemon("n2")
    c.wait_online(*c.nodes)
    c.settle()
    c.expect(status != 0 or not c.where("web"), f"web runs, although its stop was acknowledged: {answer}")
