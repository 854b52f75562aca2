"""HAProxy with a floating address. Its backend is an nginx on the client's machine, which logs each number."""

from stack import CLIENT, Stack

ADDRESS = "192.0.2.100"
PROXY = f"""
frontend numbers
    bind :80
    default_backend store
backend store
    server store {CLIENT}:8080 check
"""
BACKEND = """
events {}
http {
  log_format number $args;
  server { listen 8080; access_log /shared/stored number; return 204; }
}
"""


class HAProxy(Stack):
    name = "haproxy"
    write = f"curl --fail --connect-timeout 0.5 http://{ADDRESS}/?$1"
    kill = "systemctl kill --signal KILL haproxy"

    def prepare(self) -> None:
        self.site.write("proxy.cfg", PROXY)
        self.site.write("backend.conf", BACKEND)
        self.site.run(CLIENT, "cp /shared/backend.conf /etc/nginx/nginx.conf; systemctl start nginx")
        for node in self.nodes:
            self.site.run(node, "cat /shared/proxy.cfg >>/etc/haproxy/haproxy.cfg")

    def serving_node(self) -> str:
        return self.node_with(ADDRESS)

    def is_healthy(self) -> bool:
        return all(self.succeeds(CLIENT, f"curl --fail --max-time 3 {host}") for host in (*self.nodes, ADDRESS))

    def stored(self) -> set[str]:
        return set((self.site.shared / "stored").read_text().split())


STACK = HAProxy
