"""Each unexpected result is a failure, but a failed migration does not count.

Situation: the start of web returns 7 on its home node. The monitor of the promoted db returns 0.
A migration of guest fails.
Right result: web gets the count INFINITY and moves. db gets the count 1, and guest gets none.
Rules: EXEC-6 (no exit status is exempt), EXEC-7 (migrations don't change the count).
"""

NODES = 2
CONFIG = """
node 1: n1
node 2: n2
primitive power stonith:fence_drill params pcmk_host_list="n1 n2"
primitive web ocf:drill:Trace meta target-role=Stopped
location web-home web 100: n2
primitive db ocf:drill:Trace op monitor interval=3s role=Promoted op monitor interval=4s role=Unpromoted
clone dbs db meta promotable=true
primitive guest ocf:drill:Trace meta allow-migrate=true
location guest-home guest 100: n2
"""


def steps(c):
    c.start(db="n1 n2", guest="n2")
    c.make_fail("n2", "web", "start", status=7)
    c.admin("n1", "resource start web")
    c.wait_running("web", "n1", within=30)
    count = c.visible("n2", "fail-count-web#start_0")
    c.expect(count in ("INFINITY", "1000000"), f"the failed start has the count {count}")
    c.expect(c.visible("n2", "last-failure-web#start_0"), "the failed start has no time")

    c.run("n2", "crm_attribute --node n2 --lifetime reboot --name master-db --update 10")
    c.wait("n2 db promote done", "db is not promoted")
    c.settle()
    c.mark()
    c.run("n2", "echo started >/run/drill/db.state")
    c.wait("n2 db promote done", "db is not promoted again")
    c.settle()
    count = c.visible("n2", "fail-count-db#monitor_3000")
    c.expect(count == "1", f"the failed monitor has the count {count}")

    c.make_fail("n2", "guest", "migrate_to")
    c.admin("n1", "resource move guest n1")
    c.wait("n1 guest start done", "guest is not recovered after its failed migration")
    c.expect(c.seen("n2 guest migrate_to fails"), "guest does not try to migrate")
    c.expect(not c.visible("n2", "fail-count-guest#migrate_to_0"), "the failed migration is counted")
