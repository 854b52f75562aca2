"""A reader changes nothing and gets no password from a new node, whichever version coordinates.

Situation: a member of --read-group sends each kind of change to n2, plainly and as a dry run. n1 coordinates with
0.1.3, and is then upgraded.
Right result: each change is refused, no dry run has an effect, and no answer has the password.
Rules: IPC-6.
"""

NOT_UNDER_PACEMAKER = "it is about two versions of pengined"
RELEASED = True
NODES = 2
SECONDS = 60
CLIENT = """
import json, socket
resource = {"resource": "web", "node": "n1"}
fence = {"node": "n1", "action": "reboot", "enough_since": None, "timeout_s": None, "delay_s": 0, "client": "drill"}
attribute = {"agent": "set-attribute", "name": "rack", "value": "7", "node": "n1", "lifetime": "reboot"}
kinds = {"refresh": resource, "fail-resource": resource, "fence": fence, "clear-fencing-history": {"node": None},
         "set-matching-attributes": {"pattern": "row", "value": "9", "node": "n1", "lifetime": "reboot"}}
asks = [{kind: fields} for kind, fields in kinds.items()]
asks += [{"agent": attribute}, {"restart-on": resource}, "release-attributes", "remote-shutdown"]
changes = [{"request": kind, **fields} for kind, fields in kinds.items()] + [{"request": "agent", **attribute}]
changes += [{"request": "ask", "ask": ask, "dry_run": False} for ask in asks]
reads = [{"cib": {"section": None}}, "configurations", "status", "verdict", "follow"]
others = [{"request": "ask", "ask": ask, "dry_run": True} for ask in asks + reads]
others += [{"request": "ask", "ask": ask, "dry_run": False} for ask in reads]
others += [{"request": kind} for kind in ("cib", "configurations", "evidence", "inputs-of-others", "directories")]
others += [{"request": "outcome", "changes": [], "forecast": True}]
for plain in changes + others:
    for line in plain, {"request": "on-behalf", "user": "root", "client": "drill", "may_change": True, "what": plain}:
        with socket.socket(socket.AF_UNIX) as peer:
            peer.settimeout(10)
            peer.connect("/run/pengine/socket")
            peer.sendall(json.dumps(line).encode() + bytes([10]))
            answer = peer.makefile().readline()
        if "hush-1234" in answer or plain in changes and "not-allowed" not in answer:
            print("WRONG", line, answer[:200])
        elif line is plain:
            print("right", str(line)[:90], answer[:110].strip())
"""
CONFIG = """
node 1: n1
node 2: n2
primitive power stonith:fence_drill params pcmk_host_list="n1 n2"
primitive web ocf:drill:Trace params password=hush-1234 op monitor interval=3s
location web-home web 100: n1
"""


def steps(c):
    c.boot(*c.nodes)
    c.start_daemon("n1", released=True)
    c.wait_online("n1")
    c.start_daemon("n2", options="--read-group nogroup")
    c.wait_online(*c.nodes)
    c.wait_running("web", "n1")
    c.expect(c.coordinator_first()[0] == "n1", "n1 does not coordinate")
    c.run("n1", "attrd_updater --name row --update 1")
    c.write("client.py", CLIENT)
    c.settle()
    c.mark()
    c.forbid("n. web (start|stop|probe) begins", "a reader disturbs web")
    found = []
    for version in ("0.1.3", "new"):
        answers = c.run("n2", "setpriv --reuid nobody --regid nogroup --init-groups /usr/bin/python3 /srv/client.py")
        c.write(f"answers-{version}.log", answers)
        wrong = [line for line in answers.splitlines() if line.startswith("WRONG")]
        found += [f"{version}: {line[:70]}" for line in wrong]
        c.expect((c.attribute("n1", "rack"), c.attribute("n1", "row")) == (None, "1"), "a reader sets an attribute")
        if version != "new":
            c.crash_daemon("n1")
    c.settle()
    c.expect(not found, f"wrong answers, by the coordinator's version: {found}")
