"""A node without quorum takes urgent changes, and gives up a ticket.

Situation: no-quorum-policy is freeze. n1 and n3 lose power. On n2 somebody sets attributes, adds DRBD's ban,
revokes the ticket of web, and at last sets the policy to stop.
Right result: nobody is fenced, and each change takes effect. db runs and is monitored until the policy changes.
Rules: NODE-18 (freeze and stop), NODE-20 (what needs no quorum), NODE-21 (nor does a revocation),
ATTR-4 (nor do transient attributes).
"""

SECONDS = 45
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive web ocf:drill:Trace op monitor interval=5s
location web-home web 100: n2
rsc_ticket web-needs-ticket site-a: web loss-policy=stop
primitive db ocf:drill:Trace op monitor interval=5s
location db-home db 100: n2
property no-quorum-policy=freeze
"""
BAN = '<rsc_location id="drbd-fence-by-handler-db" rsc="db" node="n1" score="-INFINITY"/>'


def steps(c):
    c.start(db="n2")
    c.run("n2", "crm_ticket --ticket site-a --grant --force")
    c.wait_running("web", "n2")
    c.power_off("n1", "n3")
    c.wait(lambda: c.online("n2") == {"n2"}, "n2 does not notice that it is alone")
    c.settle()

    c.mark()
    c.forbid("n2 db stop begins", "db is stopped under the policy freeze")
    c.run("n2", "crm_attribute --node n2 --name score --lifetime forever --update 1001")
    score = c.run("n2", "crm_attribute --node n2 --name score --lifetime forever --query --quiet")
    c.expect(score == "1001", f"the permanent attribute is {score}")
    c.run("n2", "attrd_updater --name position --update 42")
    c.wait(lambda: c.visible("n2", "position") == "42", "the transient attribute is not set")
    c.run("n2", f"cibadmin --create --scope constraints --xml-text '{BAN}'")
    c.expect(c.cib("n2").find(".//rsc_location[@node='n1']") is not None, "the constraint is missing")
    c.expect(c.where("web") == ["n2"], "web is stopped under the policy freeze")
    c.run("n2", "crm_ticket --ticket site-a --revoke --force")
    c.wait_running("web")
    c.wait("n2 db monitor done", "db is not monitored")

    c.mark()
    c.run("n2", "crm_attribute --name no-quorum-policy --update stop")
    c.wait_running("db")
