"""crm_mon shows times in the time zone of the machine.

Situation: /etc/localtime is 5:30 hours ahead of UTC.
Right result: "Last updated" has the local time. The line names no zone.
"""

ZONE = "Asia/Kolkata"
CONFIG = """
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive web ocf:drill:Trace op monitor interval=5s
location web-home web 100: n2
"""


def steps(c):
    c.start(web="n2")
    c.expect(c.run("n1", "date +%z") == "+0530", "the drill has not set the zone")
    local = c.run("n1", "date +%H:%M: -d '-1 min'; date +%H:%M:; date +%H:%M: -d '+1 min'").split()
    status = c.run("n1", "crm_mon --one-shot")
    c.expect(any(minute in status for minute in local), "crm_mon does not show the local time")
