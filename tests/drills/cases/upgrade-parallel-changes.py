"""Changes that arrive at the same time all take effect, although the coordinator can't merge them.

Situation: n1 runs the released daemon, and coordinates. The other nodes each add 12 constraints at once.
Right result: each command succeeds, and the configuration has all 24.
Rules: NODE-64.
"""

NOT_UNDER_PACEMAKER = "it is about two versions of pengined"
RELEASED = True
NEEDS = ["/usr/sbin/cibadmin"]
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive web ocf:drill:Trace op monitor interval=5s
"""
SCRIPT = """for number in $(seq 6); do
    text="<rsc_location id='place-$1-$number' rsc='web' node='n2' score='1'/>"
    { /usr/sbin/cibadmin --create --scope constraints --xml-text "$text"; echo $? >>/srv/statuses; } &
    { pengine configure location home-$1-$number web 1: n2; echo $? >>/srv/statuses; } &
done
wait
"""


def steps(c):
    c.boot(*c.nodes)
    c.start_daemon("n1", released=True)
    c.start_daemon("n2", "n3")
    c.wait_online(*c.nodes)
    for node in ("n2", "n3"):
        c.stop_daemon(node)
        c.start_daemon(node)
        c.wait_online(*c.nodes)
    c.expect(c.coordinator_first()[0] == "n1", "n1 has run longest, but does not coordinate")
    c.write("changes", SCRIPT)
    for number, node in enumerate(("n2", "n3")):
        c.launch(node, "changes", f"sh /srv/changes {number}")
    c.wait(lambda: len(c.read("statuses").split()) == 24, "the commands do not end", within=120)
    failed = [status for status in c.read("statuses").split() if status != "0"]
    count = len(c.cib("n2").findall("configuration/constraints/*"))
    c.expect(count == 24 and not failed, f"{count} of 24 changes are made; {len(failed)} exit with {set(failed)}")
