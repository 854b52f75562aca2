"""A frozen partition keeps all that doesn't need a lost node, even if somebody asks for a refresh.

Situation: no-quorum-policy is freeze, and n1 is left alone. There, app needs the primary, and mail needs a resource
of n2. Then the administrator refreshes the clone.
Right result: mail stops, because its queue is gone. app keeps running.
"""

NOT_UNDER_PACEMAKER = "Pacemaker doesn't refuse the refresh"
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive base ocf:drill:Trace
clone bases base meta promotable=true notify=true
location primary-home bases role=Promoted 1000: n1
primitive app ocf:drill:Trace op monitor interval=5s
order app-after-base Mandatory: bases:promote app:start
colocation app-with-base inf: app bases:Promoted
primitive queue ocf:drill:Trace op monitor interval=5s
primitive mail ocf:drill:Trace op monitor interval=5s
order mail-after-queue Mandatory: queue mail
location app-home app 100: n1
location mail-home mail 100: n1
location queue-home queue 100: n2
property no-quorum-policy=freeze
"""


def steps(c):
    c.start(app="n1", mail="n1", queue="n2")
    c.power_off("n2", "n3")
    c.wait_running("mail")
    c.attempt("n1", "crm_resource --refresh --resource bases")
    c.watch(8)
    c.expect(c.where("app") == ["n1"], "the refresh has stopped app")
