"""The passwords in health checks reach no reader, log, alert or support bundle.

Situation: the checks have passwords in a URL, in its query and in a command. They fail, and the answers quote these.
Right result: none of these texts has a password, or a part of one.
Rules: EXEC-40, EXEC-26, IPC-6.
"""

NOT_UNDER_PACEMAKER = "it has no health checks"
NODES = 1
CHECKS = {
    "login": "check-url=http://ann:hush-login-1234@127.0.0.1:8080/long",
    "escaped": "check-url=http://ann:hush%40escaped@127.0.0.1:8080/short",
    "query": 'check-url="http://127.0.0.1:8080/empty?mail=ann@example.org&token=hush-query"',
    "command": 'check-command="PGPASSWORD=hush-command sh /srv/ask.sh"',
}
PRIMITIVES = "\n".join(f"primitive {name} ocf:drill:Trace op monitor interval=1s {CHECKS[name]}" for name in CHECKS)
CONFIG = f"""
node 1: n1
primitive power stonith:fence_drill params pcmk_host_list="n1"
{PRIMITIVES}
op_defaults timeout=3s
alert page "/usr/lib/ocf/resource.d/drill/page" to "/srv/alerts"
"""
AGENTS = {"page": '#!/bin/sh\nenv >>"$CRM_alert_recipient"\n'}
# The long page has the password at the place where it is shortened.
SERVER = """
import base64, http.server, os

class Handler(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        self.send_response(500 if os.path.exists("/run/drill/ill") else 200)
        self.end_headers()
        password = base64.b64decode(self.headers.get("Authorization", "Basic ")[6:]).partition(b":")[2]
        self.wfile.write(b"." * 180 * (self.path == "/long") + b" refused " + password)

http.server.ThreadingHTTPServer(("127.0.0.1", 8080), Handler).serve_forever()
"""
READER = "setpriv --reuid nobody --regid nogroup --init-groups"
QUESTIONS = ["status", "configure show", "configure log", "history", "history --actions", "history --transitions"]
QUESTIONS += [f"explain {name} -L" for name in CHECKS] + ["resource restart login --dry-run"]
BUNDLE = "cd /tmp && tar -xf incident.tar* && find incident/ -type f | xargs zcat -f"


def steps(c):
    c.write("alerts", "")
    c.launch_client("chmod 666 /srv/alerts")
    c.write("ask.sh", 'test ! -e /run/drill/ill || ! echo "refused $PGPASSWORD"\n')
    c.write("server.py", SERVER)
    c.boot("n1")
    c.run("n1", "setsid python3 /srv/server.py >/dev/null 2>&1 &")
    c.wait(lambda: "8080" in c.ask("n1", "ss -ltn").output, "the server does not start")
    c.start_daemon("n1", options="--read-group nogroup")
    c.wait(lambda: len(set(c.seen("n1 .* monitor done"))) >= len(CHECKS), "the services don't start")
    c.file("n1", "ill").touch()
    c.wait(lambda: len(c.seen("n1 .* stop done")) >= 2 * len(CHECKS), "the checks don't fail")
    c.settle()
    texts = {words: c.ask("n1", f"{READER} pengine {words}").output for words in QUESTIONS}
    c.run("n1", "cd /tmp && pengine cluster report --since 1h incident")
    texts["the bundle"] = c.run("n1", BUNDLE)
    texts["the CIB"] = c.run("n1", f"{READER} cibadmin --query")
    texts |= {"the alerts": c.read("alerts"), "the log": c.read("n1/daemon.log")}
    c.expect(all(texts.values()), f"there is no text in {[name for name in texts if not texts[name]]}")
    leaks = {name: text[text.find("hush") :][:16] for name, text in texts.items() if "hush" in text}
    c.expect(not leaks, f"passwords are shown: {leaks}")
    answer = " ".join(texts["explain query -L"].split())
    c.expect("127.0.0.1:8080/empty failed: 500" in answer, f"a reader does not get the URL and its answer: {answer}")
