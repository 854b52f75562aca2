"""Health checks that hang hold up nothing else, and only a monitor's own setting runs a command.

Situation: the commands of twenty checks hang within their long timeouts. Meanwhile web crashes, and then one of the
twenty is told to stop. A meta-attribute of web has the name under which checks reach a node.
Right result: web is recovered at once, the stop doesn't wait for the check and ends it, and the meta-attribute runs
nothing.
Rules: EXEC-40, EXEC-3.
"""

NOT_UNDER_PACEMAKER = "it has no health checks"
NODES = 1
CHECKED = "".join(
    f"primitive slow{n} ocf:drill:Trace op monitor interval=1s timeout=120s "
    f'check-command="test ! -e /run/drill/hangs || sleep 9{n:02}"\n'
    for n in range(20)
)
CONFIG = f"""
node 1: n1
primitive power stonith:fence_drill params pcmk_host_list="n1"
primitive web ocf:drill:Trace op monitor interval=1s meta health_check_command="touch /run/drill/forged"
{CHECKED}"""


def hanging(c, pattern):
    return len(c.ask("n1", f"pgrep -xf 'sleep {pattern}'").output.split())


def steps(c):
    c.start(web="n1")
    c.settle()
    c.file("n1", "hangs").touch()
    c.wait(lambda: hanging(c, "9..") == 20, "hanging checks keep others from running", within=20)
    c.mark()
    c.crash("n1", "web")
    c.wait("n1 web start done", "hanging checks hold up a recovery", within=10)
    c.admin("n1", "resource stop slow7")
    c.wait("n1 slow7 stop done", "a stop waits for a check", within=10)
    c.expect(not hanging(c, "907"), "the check outlives its service")
    c.expect(not c.file("n1", "forged").exists(), "a meta-attribute runs a command")
