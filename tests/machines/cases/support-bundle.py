"""A support bundle explains an incident on another machine, and has no password. Each node knows the whole history."""

import bz2
import gzip
import io
import tarfile

ALL = ["alice", "bob", "carol"]
PASSWORDS = ["Tr0ub4dor-3", "correct-horse", "in-a-URL-7"]
CONFIG = f"""
primitive power stonith:fence_note params pcmk_host_list=alice,bob,carol password={PASSWORDS[0]}
primitive db ocf:pacemaker:Dummy params passwd={PASSWORDS[0]} fake=https://ann:{PASSWORDS[2]}@db \\
    meta migration-threshold=1 op monitor interval=2s
location db-home db 100: bob
"""


def stage_incident(site):
    """The database fails on bob. Then the coordinator leaves, so another node has the later inputs."""
    site.boot(*ALL)
    site.run("alice", "pengine cluster init alice=192.0.2.1 bob=192.0.2.2 carol=192.0.2.3")
    site.run("alice", "pengine cluster propagate")
    site.start_daemons(*ALL)
    site.wait_for("alice", "pengine crm_mon -1 | grep 'Online: . alice bob carol'")
    site.write("cluster.crm", CONFIG)
    site.run("alice", "pengine configure load update /shared/cluster.crm --force --wait")
    site.run("alice", f"pengine configure set db.passwd {PASSWORDS[1]} --wait")
    site.run("bob", f"systemd-run --wait --unit pengine-noisy echo login with {PASSWORDS[0]} failed")
    site.run("bob", "rm /run/Dummy-db.state")
    site.wait_for("alice", "pengine status | grep -E 'db.*Started +(alice|carol)'")
    first = site.run("alice", "pengine node list | grep coordinator").split()[0]
    site.run(first, "pengine cluster restart-daemon")
    site.run("alice", "pengine node standby carol --wait")


def steps(site):
    stage_incident(site)
    histories = {site.run(name, "pengine history --transitions") for name in ALL}
    site.expect(len(histories) == 1, f"the nodes tell different histories: {histories}")

    site.machines("off", "carol")
    said = site.run("bob", "pengine cluster report --since 1h /shared/case")
    site.expect("carol is skipped" in said, "the node that is off is not named")
    with tarfile.open(fileobj=io.BytesIO(bz2.decompress((site.shared / "case.tar.bz2").read_bytes()))) as archive:
        files = {member.name: archive.extractfile(member).read() for member in archive if member.isfile()}
    texts = {name: gzip.decompress(data) if name.endswith(".gz") else data for name, data in files.items()}
    leaks = [name for name, text in texts.items() if any(password.encode() in text for password in PASSWORDS)]
    site.expect(not leaks, f"these files have a password: {leaks}")
    site.expect(any(b"login with [masked" in text for text in texts.values()), "the logs are missing")
    site.expect(not any(name.endswith("authkey") for name in texts), "the archive has a key")

    site.boot("dave")
    history = site.run("dave", "pengine history /shared/case.tar.bz2")
    site.expect("the monitor of db failed on bob" in history, "the history doesn't name the failure")
    site.expect(history.count("restart db") + history.count("reload db") == 1, "masking has changed the plans")
    explanation = site.run("dave", "pengine explain db /shared/case.tar.bz2")
    site.expect("migration-threshold" in explanation, "explain doesn't name the cause")
    site.run("dave", "pengine report /shared/case.tar.bz2 --output /tmp/report.html")
