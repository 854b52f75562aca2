"""Hours in rules are those of the machines' time zone.

Situation: the machines are 5:30 hours ahead of UTC. A rule bans backup from all nodes in the present local hour
and the next, as a site does for its office hours.
Right result: web starts, and backup doesn't.
Rules: CIB-65 (the fields are those of the local zone).
"""

from datetime import datetime, timedelta, timezone

ZONE = "Asia/Kolkata"
HOUR = (datetime.now(timezone.utc) + timedelta(hours=5, minutes=30)).hour
CONFIG = f"""
node 1: n1
node 2: n2
node 3: n3
primitive power stonith:fence_drill params pcmk_host_list="n1 n2 n3"
primitive web ocf:drill:Trace op monitor interval=5s
primitive backup ocf:drill:Trace op monitor interval=5s
location web-home web 100: n2
location not-in-office-hours backup rule -inf: date spec hours={HOUR} or date spec hours={(HOUR + 1) % 24}
"""


def steps(c):
    c.forbid("n. backup start begins", "backup starts in an hour in which it is banned")
    c.start(web="n2")
    c.expect(c.run("n1", "date +%z") == "+0530", "the drill has not set the zone")
