"""A ban, a move and a stop override the node of a planned restart.

Situation: web, mail and news restart on n2 because base fails, which gets n3 fenced. While they are stopped, the
administrator bans web from n2, moves mail to n1, and stops news.
Right result: web and mail start on n1, news stays stopped, and no planned start is left.
Rules: NODE-102.
"""

CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive base ocf:drill:Trace op monitor interval=2s on-fail=fence op start timeout=120s
location base-on-n3 base 100: n3
location base-on-n1 base 50: n1
primitive web ocf:drill:Trace op monitor interval=5s meta resource-stickiness=1000
location web-on-n2 web 10: n2
order web-after-base Mandatory: base web
primitive mail ocf:drill:Trace op monitor interval=5s meta resource-stickiness=1000
location mail-on-n2 mail 10: n2
order mail-after-base Mandatory: base mail
primitive news ocf:drill:Trace op monitor interval=5s meta resource-stickiness=1000
location news-on-n2 news 10: n2
order news-after-base Mandatory: base news
"""
SECONDS = 50


def steps(c):
    c.start(base="n3", web="n2", mail="n2", news="n2")
    c.hold("n1", "base", "start")
    c.may_fence("n3")
    c.crash("n3", "base")
    c.wait("n1 base start begins", "base is not recovered", within=90)
    c.wait_running("web")
    # The fenced node leaves the membership meanwhile.
    c.watch(14)
    c.forbid("n2 (web|mail|news) start begins", "a planned start overrides a command")
    c.run("n1", "crm_resource --ban --resource web --node n2")
    c.run("n1", "crm_resource --move --resource mail --node n1")
    c.run("n1", "crm_resource --resource news --meta --set-parameter target-role --parameter-value Stopped")
    c.release("n1", "base", "start")
    c.wait_running("web", "n1")
    c.wait_running("mail", "n1")
    c.watch(5)
    c.wait_running("news")
    left = [name for name in ("web", "mail", "news") if c.visible("n2", f"#planned-start-{name}")]
    c.expect(not left, f"n2 keeps the planned starts of {left}")
