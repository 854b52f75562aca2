"""Pacemaker's own tools reach the daemon, with the rights that their user has.

Situation: programs that the cluster has not started call the tools in /usr/sbin, as root and as other users. One sends
garbage.
Right result: the calls have their effect, a user gets no more than the group and the ACLs allow, and the garbage
disturbs nothing.
Rules: IPC-2 (rights), IPC-3 (damaged messages), IPC-11 (tickets), IPC-12 (following the CIB), IPC-13 and IPC-14
(fencing, as DLM asks).
"""

NEEDS = ["/usr/sbin/crm_attribute", "setpriv"]
NODES = 2
CONFIG = """
node 1: n1
node 2: n2
primitive power stonith:fence_drill params pcmk_host_list="n1 n2"
primitive web ocf:drill:Trace op monitor interval=5s
location web-home web 100: n1
rsc_ticket needs-site site: web loss-policy=stop
"""
# Greets as a client, and sends datagrams that are no requests.
GARBAGE = r"""
import os, socket, struct
name = lambda text: b"\0" + text.ljust(107, b"\0")
for service in (b"cib_rw", b"attrd", b"crmd", b"stonith-ng", b"pacemakerd"):
    for text in (b"", b"<a", b"<a/>", b"\xff", b"<a>" * 50_000, None):
        stream = socket.socket(socket.AF_UNIX)
        stream.connect(name(service))
        stream.send(struct.pack("i4xi4xI4x", -1, 24, 200_000))
        sockets = stream.recv(12_328, socket.MSG_WAITALL)[4136:8232].rstrip(b"\0")
        own = socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM)
        own.bind(name(sockets + b"-response"))
        header = b"" if text is None else struct.pack("i4xi12xIIIB3x", 1, 41 + len(text), len(text) + 1, 0, 0x200, 1)
        own.sendto(header + text + b"\0" if header else os.urandom(99), name(sockets + b"-request"))
"""
ACLS = """<acls><acl_role id="sees"><acl_permission id="all" kind="read" xpath="/cib"/>
<acl_permission id="hidden" kind="deny" reference="power"/></acl_role>
<acl_target id="nobody"><role id="sees"/></acl_target></acls>"""
STRANGER = "setpriv --reuid nobody --regid nogroup --clear-groups /usr/sbin"
MEMBER = "setpriv --reuid nobody --regid haclient --clear-groups /usr/sbin"


def steps(c):
    c.start()
    c.run("n2", "TERM=dumb /usr/sbin/crm_mon --daemonize --show-node-attributes --output-as text --output-to /run/seen")
    c.run("n2", "/usr/sbin/crm_ticket --ticket site --grant --force")
    c.wait_running("web", "n1")
    c.write("garbage.py", GARBAGE)
    if not c.under_pacemaker:
        c.run("n1", "python3 /srv/garbage.py")

    c.run("n1", "/usr/sbin/crm_attribute --lifetime reboot --name lag --update 17")
    c.wait(lambda: c.visible("n1", "lag", asked_on="n2") == "17", "the attribute is not set")
    c.wait(lambda: not c.attempt("n2", "grep 'lag.*17' /run/seen").status, "crm_mon doesn't follow the changes")
    c.run("n1", "/usr/sbin/crm_mon -1 | grep 'web.*Started n1'")

    c.expect(c.attempt("n1", f"{STRANGER}/cibadmin --query").status, "a user outside the group reads the CIB")
    c.run("n1", f"{MEMBER}/crm_attribute --node n1 --name rack --update 1")
    c.run("n1", f"/usr/sbin/cibadmin --modify --allow-create --scope acls --xml-text '{ACLS}'")
    c.run("n1", "/usr/sbin/crm_attribute --name enable-acl --update true")
    c.expect("fence_drill" not in c.run("n1", f"{MEMBER}/cibadmin --query --scope resources"), "the ACLs hide nothing")
    for change in ("crm_attribute --node n1 --name rack --update 2", "stonith_admin --reboot n2"):
        c.expect(c.attempt("n1", f"{MEMBER}/{change}").status, f"the ACLs allow '{change}'")
    denied = c.attempt("n1", f"{MEMBER}/crm_attribute --node n1 --name rack --update 2").status
    c.expect(denied == 4, f"a denied change exits with {denied}")
    if not c.under_pacemaker:  # Pacemaker acknowledges the update before it asks the ACLs
        c.expect(c.attempt("n1", f"{MEMBER}/attrd_updater --name lag --update 1").status, "a refused update succeeds")

    c.may_fence("n2")
    c.run("n1", "/usr/sbin/stonith_admin --reboot n2")
    c.expect(c.seen("n2 machine off.*"), "the tool succeeds before the node is off")
    c.run("n1", f"/usr/sbin/stonith_admin --last {c.dress.node_id('n2')} --as-node-id | grep 'last fenced'")
    c.expect(c.attempt("n1", "/usr/sbin/stonith_admin --reboot n9").status, "an unknown node counts as fenced")
    c.run("n1", "/usr/sbin/crm_ticket --ticket site --revoke --force")
    c.wait_running("web")
