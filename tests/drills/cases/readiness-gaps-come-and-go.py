"""The status names what a spare node lacks, only that, and only as long as it is missing.

Situation: n2 lacks the configuration of web and the stored secret of mail. It also lacks files that don't matter: one
for a banned service, one for a disabled one, one that an earlier member of a group may create, and one behind a link
that a resource provides. One service has another path on each node. Later the two real gaps are closed.
Right result: two alarms, which move nothing and end after the repair. The probe of mail has failed without its secret,
so its alarm lasts until a cleanup.
Rules: NODE-98.
"""

import re

NOT_UNDER_PACEMAKER = "it does not check spare nodes"
SECONDS = 50
NODES = 2
CONFIG = """
node 1: n1
node 2: n2
primitive power stonith:fence_drill params pcmk_host_list="n1 n2"
primitive web ocf:drill:Trace params config=/var/lib/web.conf
primitive mail ocf:drill:Trace params password="lrm://"
primitive banned ocf:drill:Trace params config=/var/lib/banned.conf
primitive disabled ocf:drill:Trace params config=/var/lib/disabled.conf meta target-role=Stopped
primitive unpack ocf:drill:Trace
primitive app ocf:drill:Trace params config=/var/lib/app.conf
primitive link ocf:heartbeat:symlink params link=/var/lib/shop target=/srv
primitive shop ocf:drill:Trace params config=/var/lib/shop/trace
primitive local ocf:drill:Trace \
    params 2: rule #uname eq n1 config=/var/lib/first.conf \
    params 1: config=/var/lib/second.conf
group unpacked unpack app
group linked link shop
location ban banned -inf: n2
location home { web mail unpacked linked local } 100: n1
"""
SECRET = """mkdir -p /var/lib/pacemaker/lrm/secrets/mail && cd /var/lib/pacemaker/lrm/secrets/mail && umask 077 &&
    echo swordfish >password && printf swordfish | md5sum | cut -c-32 >password.sign"""


def alarms(c):
    return sorted(re.findall(r"n\d can't run \w+", c.ask("n1", "pengine status").output))


def steps(c):
    c.boot(*c.nodes)
    c.run("n1", f"cd /var/lib && touch web.conf banned.conf app.conf first.conf && {SECRET}")
    c.run("n2", "touch /var/lib/second.conf")
    c.start_daemon(*c.nodes)
    c.wait_online(*c.nodes)
    for service in ("web", "mail", "banned", "app", "shop", "local"):
        c.wait_running(service, "n1")
    c.mark()
    c.forbid(r"n. \w+ (start|stop) begins", "a check moves a service")
    wanted = ["n2 can't run mail", "n2 can't run web"]
    c.wait(lambda: set(alarms(c)) >= set(wanted), "the status doesn't name both gaps", within=40)
    c.watch(10)
    c.expect(alarms(c) == wanted, f"wrong alarms: {alarms(c)}")

    c.run("n2", f"touch /var/lib/web.conf && {SECRET}")
    advice = "pengine resource cleanup mail n2"
    c.wait(lambda: advice in " ".join(c.ask("n1", "pengine status").output.split()), "the ban has no alarm", within=30)
    c.run("n1", advice)
    c.wait(lambda: not alarms(c), "an alarm outlasts the repair", within=30)
