"""A blocked resource leads to no further downtime, and its failure stays in the history.

Situation: the stop of lock fails, with on-fail=block. lock must stop before disk, which is in a group with web.
Right result: a move of the group is refused and stops nothing. After a cleanup, the history still
shows the failed stop.
"""

NOT_UNDER_PACEMAKER = "it tests the commands of pengine"
CONFIG = """
node 1: n1
node 2: n2
primitive power stonith:fence_drill params pcmk_host_list="n1 n2"
primitive disk ocf:drill:Trace
primitive web ocf:drill:Trace
group site disk web
primitive lock ocf:drill:Trace op stop interval=0 timeout=60s on-fail=block
order disk-first Mandatory: disk lock
location site-home site 100: n1
location lock-home lock 100: n1
"""


def steps(c):
    c.start(disk="n1", web="n1", lock="n1")
    c.make_fail("n1", "lock", "stop")
    c.expect(c.attempt("n1", "pengine resource stop lock --wait").status == 1, "the failed stop is a success")
    c.mark()
    c.forbid("n. web stop begins", "a healthy service is stopped for a move that can't be completed")
    for option in ("--dry-run", "--wait"):
        result = c.attempt("n1", f"pengine resource move site n2 {option}")
        c.expect(result.status == 1 and "would stop web" in result.output, f"the move is not refused: {result.output}")

    c.make_work("n1", "lock", "stop")
    c.run("n1", "pengine resource cleanup lock --wait")
    coordinator = c.coordinator_first()[0]
    failure = "stop lock on n1 [failed]"
    command = "pengine history --transitions"
    c.wait(lambda: failure in c.run(coordinator, command), "the history lacks the failed stop")
