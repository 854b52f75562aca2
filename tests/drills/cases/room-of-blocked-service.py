"""The room of a service that cannot stop goes to no other.

Situation: mail and site must stay apart, and each fills a node. The stop of mail fails, which blocks it. Then the node
of site goes into standby, and web, which prefers the node of mail, is started.
Right result: nothing starts on the node of mail until that has stopped. Then web gets the room.
Rules: NODE-70.
"""

NOT_UNDER_PACEMAKER = "it starts site beside the blocked mail"
SECONDS = 35
CONFIG = """
node 1: n1 attributes master-db=10 utilization cpu=0
node 2: n2 attributes master-db=5 utilization cpu=3
node 3: n3 attributes master-db=5 utilization cpu=3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
property placement-strategy=balanced
primitive db ocf:drill:Trace op monitor interval=3s role=Promoted op monitor interval=4s role=Unpromoted
clone dbs db meta promotable=true
primitive mail ocf:drill:Trace op monitor interval=5s op stop interval=0 on-fail=block utilization cpu=2
primitive web ocf:drill:Trace op monitor interval=5s utilization cpu=2 meta priority=9 target-role=Stopped
primitive address ocf:drill:Trace op monitor interval=5s utilization cpu=2
primitive server ocf:drill:Trace op monitor interval=5s utilization cpu=1 meta priority=8
group site address server
colocation with-web 50: web dbs:Promoted
colocation with-site -inf: site dbs:Promoted
colocation with-mail -inf: mail site
location mail-home mail 50: n2
location web-home web 200: n2
location site-home site 500: n3
"""


def steps(c):
    c.start(mail="n2", server="n3")
    c.forbid("n2 (web|address|server) start begins", "n2 is overcommitted")
    c.make_fail("n2", "mail", "stop")
    c.attempt("n1", "crm_resource --resource mail --meta --set-parameter target-role --parameter-value Stopped")
    c.wait("n2 mail stop fails", "mail is not stopped")
    c.admin("n1", "node standby n3")
    c.attempt("n1", "crm_resource --resource web --meta --set-parameter target-role --parameter-value Started")
    c.watch(6)

    c.mark()
    c.make_work("n2", "mail", "stop")
    c.admin("n1", "resource cleanup mail")
    c.wait_running("web", "n2", within=20)
    c.expect(not c.where("mail"), "mail still runs")
