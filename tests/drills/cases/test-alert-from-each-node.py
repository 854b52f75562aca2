"""A test alert tells which recipients each node reaches.

Situation: one agent works, one fails on n2 and prints its webhook, and one hangs. Later n2's daemon is stopped.
Right result: a dry run sends nothing. The test names each failure without the webhook's secret, and leaves the status
clean. With a daemon missing, nothing is sent, unless the other node is named.
"""

NOT_UNDER_PACEMAKER = "it is about a command of pengine"
NODES = 2
FOLDER = "/usr/lib/ocf/resource.d/drill"
CONFIG = f"""
node 1: n1
node 2: n2
primitive power stonith:fence_drill params pcmk_host_list="n1 n2"
alert page "{FOLDER}/page" select fencing to "/srv/alerts"
alert chat "{FOLDER}/chat" to "https://chat.example.org/hooks/hush-1234"
alert mail "{FOLDER}/mail" meta timeout=2s to "ann"
"""
AGENTS = {
    "page": '#!/bin/sh\necho "$CRM_alert_test $CRM_alert_node" >>"$CRM_alert_recipient"\n',
    "chat": """#!/bin/sh
[ -z "$CRM_alert_test" ] || grep -q 1 /run/drill/name || ! echo "no answer from $CRM_alert_recipient" >&2
""",
    "mail": '#!/bin/sh\n[ -z "$CRM_alert_test" ] || exec sleep 1000\n',
}
TEST = "pengine cluster test-alert"


def steps(c):
    c.write("alerts", "")
    c.launch_client("chmod 666 /srv/alerts")
    c.serve_ssh()
    c.start()
    c.run("n1", f"{TEST} --dry-run")
    c.expect(not c.read("alerts"), "a dry run sends an alert")
    status, output = c.attempt("n1", TEST)
    results = [output.count(words) for words in (": delivered", ": failed: ", "no answer from", "hush")]
    c.expect(status != 0 and results == [3, 3, 1, 0], f"the results are wrong: {output}")
    c.expect(c.read("alerts").count("true test-alert-from-") == 2, f"page has got {c.read('alerts')}")
    c.expect("alert" not in c.run("n1", "pengine status"), "a failed test is in the status")

    c.stop_daemon("n2")
    c.expect("nothing was sent" in c.attempt("n1", TEST).output, "a missing daemon is not named")
    c.attempt("n2", f"{TEST} --node n1")
    c.expect(len(c.read("alerts").splitlines()) == 3, f"n1 alone sends no alert: {c.read('alerts')}")
