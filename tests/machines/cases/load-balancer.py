"""HAProxy follows the primary through a switchover and a split, and never has two nodes up."""

import re

from common import guide_blocks
from database import (
    ADDRESS,
    ALL,
    CLIENT,
    LOCAL,
    PSQL,
    at_once,
    expect_all_rows,
    follow_the_guide,
    primary,
    wait_for_redundancy,
)

LOG = "journalctl --unit haproxy --output cat"
# The load balancer still reaches the node, and the fencing leaves it on.
SPLIT = "for peer in {192.0.2,198.51.100}.{1,3}; do ip route add blackhole $peer; done"


def states(site):
    """The nodes that were up after each change. HAProxy begins with all of them, until their first checks."""
    found = [set(ALL)]
    for name, state in re.findall(r"WARNING.*Server database/(\w+) is (UP|DOWN)", site.attempt("client", LOG).stdout):
        found.append(found[-1] | {name} if state == "UP" else found[-1] - {name})
    return found


def follows(site, name, when):
    site.wait(lambda: states(site)[-1] == {name}, f"HAProxy doesn't follow the primary {when}")
    before = (site.shared / "balanced").stat().st_size
    site.wait(lambda: (site.shared / "balanced").stat().st_size > before, f"no write gets through {when}")


def steps(site):
    follow_the_guide(site, "fence_note", "--metrics=0.0.0.0:9664")
    site.write("haproxy.cfg", guide_blocks("monitoring", "Load balancers")[0])
    client = CLIENT.format(psql=PSQL.replace(ADDRESS, "127.0.0.1"))
    site.write("balanced-client", client.replace("acknowledged", "balanced"))
    site.run("client", "apt-get install --yes --no-install-recommends haproxy; touch /shared/balanced")
    site.run("client", "cat /shared/haproxy.cfg >>/etc/haproxy/haproxy.cfg; systemctl restart haproxy")
    site.run("client", "systemd-run --property IgnoreSIGPIPE=no bash /shared/balanced-client")
    follows(site, "alice", "at first")
    first = len(states(site))
    codes = site.run(
        "client", "curl -s -w '%{stderr}%{http_code} ' 192.0.2.2:9664/active/{db,db-clone,db-address,x} >/dev/null"
    )
    site.expect(codes == "200 200 503 503", codes)

    site.run("alice", "pengine resource move db bob --promoted --wait; pengine resource clear db")
    follows(site, "bob", "after a switchover")
    wait_for_redundancy(site)
    # With this policy, the database stays promoted on the node that is cut off.
    site.run("bob", f"pengine property no-quorum-policy=freeze --wait; {SPLIT}")
    site.wait(lambda: states(site)[-1] - {"bob"}, "HAProxy has no new primary")
    site.run("bob", f"{LOCAL} -c 'select pg_is_in_recovery()' | grep -x f")
    at_once(site, "kill", "bob")
    follows(site, primary(site), "after a split")
    print(states(site))
    site.expect(all(len(up) < 2 for up in states(site)[first:]), f"two nodes were up: {states(site)}")
    site.run("client", "cat /shared/balanced >>/shared/acknowledged")
    expect_all_rows(site, "in the end")
