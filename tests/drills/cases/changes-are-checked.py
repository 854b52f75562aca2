"""Each way to change the configuration refuses new errors, records the change, and lets it be undone.

Situation: an administrator makes typing errors, changes things under two names, takes changes back, and removes a node.
An alert fails for a while.
Right result: errors are refused and change nothing. The log and the history name each change with its author.
Rules: NODE-41 (the cluster forgets a removed node).
"""

import json

SECONDS = 45
NOT_UNDER_PACEMAKER = "it uses commands of pengine"
CANNOT_BEAR = {"crash": "the drill expects a history without other events"}
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive ip ocf:drill:Trace op monitor interval=5s timeout=20s
primitive web ocf:drill:Trace params monitor_password=example-one op monitor interval=5s timeout=20s
group site ip web
location home site 10: n1
"""
STOPED = '<meta_attributes id="m"><nvpair id="r" name="target-role" value="stoped"/></meta_attributes>'
ERRORS = [
    "pengine configure op_defaults timeout=6O",
    "pengine configure set home.score inifnity",
    "pengine node attribute set n1 standby ture",
    "crm_attribute --name maintenance-mode --update ture",
    "pengine cib query | sed 's/resources>/resource>/' | pengine cib replace -",
    "pengine cib query | sed 's/ interval=/ intervall=/' | pengine cib replace -",
    f"""echo '<create parent="ip">{STOPED}</create>' | pengine cib patch -""",
    f"""cibadmin --modify --xml-text '<primitive id="ip">{STOPED}</primitive>'""",
]
WARNINGS = {
    "pengine configure set ip.monitor.timeout 1m30s --dry-run": "treated as 60s",
    "pengine configure set ip.monitor.timeout --dry-run -- -5": "treated as 20s",
    "pengine resource param ip levl 1 --force --dry-run": "levl",
}
# Root may act for another user, as the console does.
AS_ANN = """python3 -c 'import socket, sys
daemon = socket.socket(socket.AF_UNIX); daemon.connect("/run/pengine/socket")
daemon.sendall(sys.argv[1].encode() + b"\\n"); print(daemon.recv(9999))' '%s'"""


def as_ann(c, node, change):
    what = {"request": "change", "change": change, "dry_run": False}
    request = {"request": "on-behalf", "user": "ann", "client": "script", "may_change": True, "what": what}
    return c.run(node, AS_ANN % json.dumps(request))


def errors(c):
    before = c.run("n1", "pengine configure show")
    for command in ERRORS:
        c.expect(c.attempt("n2", command).status != 0, f"not refused: {command}")
    patch = {"what": "cib", "change": "patch", "xml": f'<create parent="ip">{STOPED}</create>', "base": None}
    c.expect("stoped" in as_ann(c, "n2", patch), "the socket takes an invalid value")
    c.expect(c.run("n1", "pengine configure show") == before, "a refused change is saved")
    for command, warning in WARNINGS.items():
        c.expect(warning in c.run("n2", command), f"no warning: {command}")
    error = json.loads(c.attempt("n2", "pengine resource stop nothing --output-as json 2>/dev/null").output)
    c.expect(error["error"]["status"] == 105, f"wrong JSON: {error}")


def records(c):
    node = c.coordinator_first()[0]
    c.run(node, "pengine node attribute set n2 rack 1 --wait")
    as_ann(c, node, {"what": "resource", "resource": "web", "change": {"change": "restart"}})
    c.settle()
    for _ in range(2):
        c.run(node, "pengine resource restart web --wait")
    c.run(node, "pengine resource param web monitor_password example-two --wait")
    c.run(node, "pengine resource stop site --wait")
    c.settle()
    lines = c.run(node, "pengine history --transitions 2>/dev/null").splitlines()[-6:]
    expected = [("no action", "root", "rack"), ("restart web on", "ann", "script"), *[("restart web on", "root")] * 2]
    expected += [("root",), ("stop", "root", "site")]
    for line, words in zip(lines, expected, strict=True):
        c.expect(all(word in line for word in words), f"the history lacks {words}: {lines}")
    for command in ["configure show", "configure show xml", "configure log", "history", "history --transitions"]:
        c.expect("example-" not in c.run(node, f"pengine {command}"), f"{command} shows a password")


def undoing(c):
    c.run("n3", "pengine configure undo --wait")
    c.wait_running("web", "n1")
    before = c.run("n3", "pengine configure show")
    c.run("n3", "pengine resource delete site --wait")
    c.expect("- group site ip web" in c.run("n2", "pengine configure diff"), "the diff lacks the group")
    c.run("n2", "pengine configure undo --wait")
    c.expect(c.run("n3", "pengine configure show") == before, "the removal is not taken back")
    c.wait_running("web", "n1")


def scripts(c):
    for command in ["true | pengine explain web", "sleep 4 | pengine explain web --socket /run/pengine/socket"]:
        c.expect("web is started on n1" in c.run("n2", command), f"{command} doesn't ask the cluster")
    c.run("n1", """pengine configure xml '<rsc_ticket id="t" rsc="site" ticket="site a;echo hello"/>' --wait""")
    c.expect("pengine ticket grant 'site a;echo hello'" in c.run("n1", "pengine explain ip"), "a name is not quoted")


def failed_alert(c):
    c.write("alert", "#!/bin/sh\ntest -e /srv/mail-works\n")
    c.run(
        "n1", "chmod 755 /srv/alert && pengine configure alert mail /srv/alert && pengine resource restart power --wait"
    )
    c.wait(lambda: "the alert mail has failed" in c.run("n3", "pengine status"), "the status hides a failed alert")
    c.write("mail-works", "")
    c.run("n1", "pengine resource restart power --wait")
    c.wait(lambda: "the alert mail" not in c.run("n3", "pengine status"), "a repaired alert stays a problem")


def node_removal(c):
    # All machines share corosync's folder, so there is nothing to copy.
    c.write("ssh", "#!/bin/sh\ncat >/dev/null\n")
    remove = "chmod 755 /srv/ssh && PATH=/srv:$PATH pengine cluster remove n3 --here n1"
    c.run("n1", "pengine configure location away site -10: n3")
    c.expect("n3 is online" in c.attempt("n1", remove).output, "an online node is removed")
    c.stop_daemon("n3")
    c.run("n3", "corosync-cfgtool -H")
    c.wait(lambda: not c.runs("n3", "corosync"), "corosync does not end on n3")
    c.run("n1", remove)
    c.expect("n3" not in c.read("corosync/corosync.conf"), "corosync still lists n3")
    c.wait(lambda: c.cib("n2").find(".//*[@uname='n3']") is None, "n3 is still in the CIB")
    c.expect("away" not in c.run("n2", "pengine configure show"), "a constraint still names n3")


def steps(c):
    c.start(web="n1")
    for part in [errors, records, undoing, scripts, failed_alert, node_removal]:
        part(c)
