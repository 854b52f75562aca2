"""A new parameter reaches the primary, also if its agent changes the promotion score when it demotes.

Situation: two promotable clones, with and without notifications. Their agent is Debian's ocf:heartbeat:Stateful, in
a wrapper that notes the port with which an instance was started. The port changes four times.
Right result: after each change, all three instances have the new port.
Rules: EXEC-24 (changed parameters also reach an instance that was demoted).
"""

SECONDS = 90
TOKEN = 15
AGENTS = {
    "Noted": """#!/bin/sh
agent=/usr/lib/ocf/resource.d/heartbeat/Stateful
name=${OCF_RESOURCE_INSTANCE%:*}
port='<parameter name="port" unique="1"><longdesc lang="en"/><shortdesc lang="en"/>'
port=$port'<content type="integer"/></parameter>'
case $1 in
meta-data) $agent meta-data | sed "s|</parameters>|$port&|"; exit ;;
start) echo "$OCF_RESKEY_port" >"/run/drill/$name.port" ;;
notify) exit 0 ;;
esac
OCF_RESKEY_state=/run/drill/$name.role exec $agent "$@"
"""
}
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive db ocf:drill:Noted params port=5000 op monitor interval=5s op monitor interval=4s role=Promoted
clone dbc db meta promotable=true notify=true
primitive kv ocf:drill:Noted params port=5000 op monitor interval=5s op monitor interval=4s role=Promoted
clone kvc kv meta promotable=true
"""


def steps(c):
    c.start()
    c.watch(8)
    for port in range(5001, 5005):
        for name in ("db", "kv"):
            if c.under_pacemaker:
                c.run("n2", f"crm_resource -r {name} -p port -v {port} && crm_resource --wait")
            else:
                c.run("n2", f"pengine resource param {name} port {port} --wait")
            c.watch(5)
            for node in c.nodes:
                found = c.run(node, f"cat /run/drill/{name}.port")
                c.expect(found == str(port), f"{name} on {node} has the port {found} instead of {port}")
