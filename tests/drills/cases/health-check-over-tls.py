"""A health check reaches a server over TLS, with a password, and doesn't show that password.

Situation: the server has a certificate of its own making, wants a password, and later answers 500.
Right result: web starts, and is recovered after the 500. Neither explain nor status shows the password.
Rules: EXEC-40.
"""

NOT_UNDER_PACEMAKER = "it has no health checks"
NODES = 1
NEEDS = ["openssl"]
CONFIG = """
node 1: n1
primitive power stonith:fence_drill params pcmk_host_list="n1"
primitive web ocf:drill:Trace op monitor interval=1s check-url=https://probe:sesame@localhost:8443/health
"""
SERVER = """
import base64, http.server, pathlib, ssl

class Handler(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        ill = pathlib.Path("/run/drill/ill")
        is_known = self.headers["Authorization"] == "Basic " + base64.b64encode(b"probe:sesame").decode()
        self.send_response(401 if not is_known else 500 if ill.exists() else 200)
        self.end_headers()
        ill.unlink(missing_ok=True)

server = http.server.ThreadingHTTPServer(("127.0.0.1", 8443), Handler)
context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
context.load_cert_chain("/run/drill/certificate", "/run/drill/key")
server.socket = context.wrap_socket(server.socket, server_side=True)
server.serve_forever()
"""


def steps(c):
    c.boot("n1")
    c.file("n1", "server.py").write_text(SERVER)
    c.run("n1", "cd /run/drill; openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=other -keyout key -out certificate")
    c.run("n1", "setsid python3 /run/drill/server.py >/dev/null 2>&1 &")
    c.start_daemon("n1")
    c.wait_running("web", "n1")
    c.settle()
    c.mark()
    c.file("n1", "ill").touch()
    c.wait("n1 web start done", "web is not recovered when it answers 500", within=15)
    c.settle()
    text = " ".join(c.ask("n1", "pengine explain web -L; pengine status").output.split())
    c.expect("500 Internal Server Error" in text, f"explain doesn't show the answer: {text}")
    c.expect("sesame" not in text, f"explain shows the password: {text}")
