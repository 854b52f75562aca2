"""A test alert goes the way of a real one from each node, and the command reports each recipient that it misses."""

from cases.roll import lines, refused
from database import ALL, make_cluster

TEST = "pengine cluster test-alert"
# This agent notes who calls it. It waits while its machine has the file /run/hold.
AGENT = """#!/bin/sh
echo "$CRM_alert_node $(id -un) $https_proxy $PATH $HOME" >>/shared/told
while [ -e /run/hold ]; do sleep 0.1; done
"""
SENDMAIL = "#!/bin/sh\ngrep ^Subject >>/shared/mail\n"
PROXY = "echo https_proxy=http://proxy.invalid >>/etc/default/pengined; pengine cluster restart-daemon"


def prepare(site):
    site.boot(*ALL)
    make_cluster(site, "fence_note")
    refused(site, "alice", TEST, "no alert is configured")
    site.write("agent", AGENT)
    site.write("sendmail", SENDMAIL)
    site.run("alice", "install -m 666 /dev/null /shared/told; install -m 666 /dev/null /shared/mail")
    for name in ALL:
        site.run(name, "install /shared/agent /usr/local/bin; install /shared/sendmail /usr/sbin")
        site.run(name, "mkdir -p /etc/pengine; echo ops@example.com >/etc/pengine/recipient")
    site.run("bob", PROXY)
    site.run("alice", "pengine configure alert own /usr/local/bin/agent select attributes '{' probe '}'")
    alert = "alert ops /usr/share/pengine/pengine-alert meta incidents=true to /etc/pengine/recipient"
    site.run("alice", f"pengine configure {alert}")


def like_a_real_alert(site):
    site.expect(site.run("alice", f"{TEST} --dry-run").count("would be sent") == 6, "the dry run misses a recipient")
    site.expect(not lines(site, "told") and not lines(site, "mail"), "the dry run has sent something")
    site.expect(site.run("alice", TEST).count(": delivered") == 6, "not all alerts are delivered")
    site.expect([line.split()[-1] for line in lines(site, "mail")] == ALL, f"mail: {lines(site, 'mail')}")

    site.run("alice", "pengine node attribute set alice probe 1 --lifetime reboot")
    site.wait(lambda: len(lines(site, "told")) == 6, "the real alert doesn't arrive")
    told = [line.split(" ", 1)[1] for line in lines(site, "told")]
    site.expect(sorted(told[:3]) == sorted(told[3:]) and told[1].startswith("hacluster http://proxy"), f"told: {told}")


def failures(site):
    """Root could read the file, but the agent's user can't."""
    site.run("carol", "chmod 600 /etc/pengine/recipient")
    refused(site, "bob", TEST, "Permission denied", "run as hacluster", "not all test alerts from carol were")
    site.run("carol", "chmod 644 /etc/pengine/recipient")

    before = lines(site, "mail")
    site.run("carol", "systemctl stop pengined")
    refused(site, "alice", TEST, "nothing was sent", "carol: ")
    site.expect(lines(site, "mail") == before, "a refused command has sent something")
    site.expect(site.run("alice", f"{TEST} --node bob").count(": delivered") == 2, "--node is ignored")
    site.run("carol", "systemctl start pengined")
    site.wait_for("alice", f"{TEST} --dry-run")


def interrupted(site):
    (site.shared / "told").write_text("")
    site.run("bob", "touch /run/hold")
    site.run("alice", f"setsid {TEST} & until grep from-bob /shared/told; do sleep 0.1; done; kill -KILL -- -$!")
    site.run("bob", "rm /run/hold")
    site.expect(site.run("alice", TEST).count(": delivered") == 6, "the command can't be repeated")
    site.wait_for("alice", "pengine status | grep 'has no problems'")


def steps(site):
    for step in [prepare, like_a_real_alert, failures, interrupted]:
        step(site)
    site.expect(not site.fenced(), f"fenced: {site.fenced()}")
