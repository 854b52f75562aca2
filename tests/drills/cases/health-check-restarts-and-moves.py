"""A service that answers 500 or hangs is restarted, and moves after its threshold.

Situation: the agent of web always says that it runs. Its server answers 500, then hangs, then answers 500 again. A
restart cures it, but after each start it needs two seconds until it answers. Another resource comes after web.
Right result: that resource starts only when web answers. Each fault is one failure, explain shows the answer, and the
third one moves web. A probe finds web running whatever it answers.
Rules: EXEC-40.
"""

NOT_UNDER_PACEMAKER = "it has no health checks"
SECONDS = 45
NODES = 2
CONFIG = """
node 1: n1
node 2: n2
primitive power stonith:fence_drill params pcmk_host_list="n1 n2"
primitive web ocf:drill:Served meta migration-threshold=3 \
    op monitor interval=1s timeout=3s check-url=http://127.0.0.1:8080/health check-port=8080
primitive after ocf:drill:Served op monitor interval=5s
group site web after
location web-home web 100: n1
"""
AGENTS = {
    "Served": r"""#!/bin/sh
case $OCF_RESOURCE_INSTANCE-$1 in
web-start)
    echo 503 >/run/drill/answer
    (sleep 2; echo 200 >/run/drill/answer) >/dev/null 2>&1 & ;;
after-start) grep -q 200 /run/drill/answer || echo 1 >/run/drill/after.start.fail ;;
esac
exec /usr/lib/ocf/resource.d/drill/Trace "$@"
"""
}
SERVER = """
import http.server, pathlib, time

class Handler(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        answer = pathlib.Path("/run/drill/answer").read_text().strip() or "503"
        if answer == "hang":
            return time.sleep(600)
        self.send_response(int(answer))
        self.end_headers()
        self.wfile.write(b"the pool is empty")

http.server.ThreadingHTTPServer(("127.0.0.1", 8080), Handler).serve_forever()
"""


def fall_ill(c, answer, words):
    c.settle()
    c.mark()
    c.forbid("n. after start fails", "the start of web ends before its check passes")
    c.file("n1", "answer").write_text(answer)
    c.wait("n1 web stop done", f"web is not recovered when it answers '{answer}'", within=15)
    c.wait("n. after start done", "the group does not come back", within=20)
    text = " ".join(c.ask("n1", "pengine explain web -L").output.split())
    c.expect(words in text, f"explain doesn't say '{words}': {text}")


def steps(c):
    c.boot(*c.nodes)
    for node in c.nodes:
        c.file(node, "server.py").write_text(SERVER)
        c.run(node, "setsid python3 /run/drill/server.py >/dev/null 2>&1 &")
    c.forbid("n. after start fails", "the start of web ends before its check passes")
    c.start_daemon(*c.nodes)
    c.wait_online(*c.nodes)
    c.wait_running("after", "n1")
    fall_ill(c, "500", "500 Internal Server Error: the pool is empty")
    fall_ill(c, "hang", "got no answer within 3 s")
    c.expect(c.where("web") == ["n1"], "web moves before its threshold")
    fall_ill(c, "500", "migration-threshold")
    c.wait_running("web", "n2")

    c.admin("n1", "resource maintenance site on")
    c.settle()
    c.file("n2", "answer").write_text("500")
    c.admin("n1", "resource refresh web n2")
    c.settle()
    found = " ".join(c.ask("n1", "pengine explain web -L").output.split())
    c.expect("web is started on n2" in found and "probe" not in found, f"a probe depends on the check: {found}")
