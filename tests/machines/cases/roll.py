"""`pengine cluster roll` patches and reboots a web service and PostgreSQL under a writing client.

It stops when the command fails, when a node doesn't return and when a service has nowhere to go, and it continues after
it was killed. `cluster stop` and `start` then take everything down and up.
"""

import json
import runpy
from pathlib import Path

from cases.handover import CLIENT, PSQL

DATABASE = runpy.run_path(str(Path(__file__).with_name("database-failover.py")))
ALL = DATABASE["ALL"]
WEB = """
primitive web-address ocf:heartbeat:IPaddr2 params ip=192.0.2.9 cidr_netmask=24 op monitor interval=5s
primitive server systemd:nginx op monitor interval=5s
group web web-address server
"""
PAGE = "curl --silent --fail --max-time 1 --output /dev/null http://192.0.2.9/"
ROLL = "pengine cluster roll"
PATCH = "sh -c 'echo $PENGINE_NODE >>/shared/patched; echo patched'"
# The next reboot of the machine only switches it off.
NO_RETURN = """mkdir /run/systemd/system/systemd-reboot.service.d
printf '[Unit]\\nSuccessAction=poweroff-force\\n' >/run/systemd/system/systemd-reboot.service.d/off.conf
systemctl daemon-reload
"""
BOOT = "cat /proc/sys/kernel/random/boot_id"


def status(site):
    return json.loads(site.attempt("alice", "pengine status --output-as json").stdout)


def in_standby(site):
    return [node["name"] for node in status(site)["nodes"] if node["standby"]]


def lines(site, name):
    file = site.shared / name
    return site.dress.take_off(file.read_text()).split("\n")[:-1] if file.exists() else []


def actions(site, operation):
    found = json.loads(site.attempt("alice", "pengine history --actions --output-as json").stdout)["actions"]
    return [(each["resource"], each["node"]) for each in found if each.get("operation") == operation]


def refused(site, name, command, *words):
    result = site.attempt(name, command)
    print(f"{name}$ {command}\n{result.stdout}", flush=True)
    site.expect(result.returncode == 1 and all(word in result.stdout for word in words), str(result))


def wait_for_service(site):
    before = len(lines(site, "acknowledged"))
    site.wait(lambda: len(lines(site, "acknowledged")) > before + 5, "the client can't write")
    site.wait_for("alice", PAGE)


def prepare(site):
    DATABASE["start_cluster"](site)
    site.write("web.crm", WEB)
    site.run("alice", "pengine configure load update /shared/web.crm")
    for name in ALL:
        site.wait_for("alice", f"[ $({DATABASE['SCORE']} --node {name} --query --quiet --default 0) -gt 1 ]")
    # Each machine has a client, because each one reboots.
    site.write("client", f"while sleep 0.5; do {CLIENT}; done")
    site.write(
        "client.service",
        "[Service]\nExecStart=bash /shared/client\nIgnoreSIGPIPE=no\n[Install]\nWantedBy=multi-user.target\n",
    )
    for name in ALL:
        site.run(name, "cp /shared/client.service /etc/systemd/system; systemctl enable --now client")
    # This node doesn't start the cluster at boot.
    site.run("carol", "systemctl disable corosync pengined")
    wait_for_service(site)


def nowhere_to_go(site):
    site.run("alice", "pengine configure location pin web rule -inf: '#uname' ne bob --wait")
    refused(site, "alice", f"{ROLL} -- {PATCH}", "server has nowhere else to run while bob is away")
    site.expect(not in_standby(site) and not lines(site, "patched"), "a refused roll has changed something")
    site.expect("and stays down" in site.run("alice", f"{ROLL} --dry-run --accept-loss web"), "no accepted loss")
    site.run("alice", "pengine configure delete pin --wait")


def whole_roll(site):
    """It runs on a replica, which is the worst case: that node has to come last."""
    boots, promotions = [site.run(name, BOOT) for name in ALL], len(actions(site, "promote"))
    site.run("bob", f"{ROLL} --dry-run --reboot")
    # A command that was entered from outside can keep a container from rebooting, so none runs there meanwhile.
    site.write("roll", f"{ROLL} --reboot -- {PATCH} >/shared/roll.log 2>&1")
    site.run("bob", "systemd-run sh /shared/roll")
    ends = ("rebooting this machine", "error:")
    site.wait(lambda: any(end in line for line in lines(site, "roll.log") for end in ends), "the roll hangs", 400)
    print("\n".join(lines(site, "roll.log")), flush=True)
    site.wait_for("alice", "! pengine status | grep 'a roll is working'", 200)
    site.wait_for("bob", "journalctl --unit pengine-roll | grep 'is complete'")
    result = site.run("bob", f"sleep 1; {ROLL} --reboot -- {PATCH}")
    site.expect("No new roll" in result and "The primary of db was" in result and " web " in result, result)
    site.expect(sorted(lines(site, "patched")) == ALL, f"patched: {lines(site, 'patched')}")
    site.expect(not {site.run(name, BOOT) for name in ALL} & set(boots), "not all nodes have rebooted")
    switches = len(actions(site, "promote")) - promotions
    site.expect(1 <= switches <= 2, f"the primary has switched {switches} times")
    site.expect(not in_standby(site), "a node is left in standby")
    site.run("bob", "! { find /etc/systemd/system; pengine configure show; } | grep pengine-roll")
    print(f"the primary has switched {switches} times")


def failing_command(site):
    refused(site, "alice", f"{ROLL} --node carol --reboot -- sh -c 'echo oops; exit 7'", "oops", "exit status 7")
    site.expect(in_standby(site) == ["carol"], "the node with the failed command is not left in standby")
    site.expect("exit 7" in site.run("bob", f"{ROLL} --dry-run"), "another node doesn't know the command")
    refused(site, "bob", "pengine node online carol", "a roll is working on carol")
    wait_for_service(site)


def killed(site):
    """The corrected command outlives the roll, and doesn't run a second time."""
    (site.shared / "patched").unlink()
    slow = "sh -c 'echo $PENGINE_NODE >>/shared/patched; until [ -e /shared/go ]; do sleep 1; done; echo went on'"
    site.run(
        "alice",
        f"{ROLL} --node carol -- {slow} >/dev/null & until [ -e /shared/patched ]; do sleep 1; done; kill -9 $!",
    )
    site.expect("went on" in site.run("alice", f"touch /shared/go; {ROLL}"), "the output of the command is lost")
    site.expect(lines(site, "patched") == ["carol"] and not in_standby(site), "the killed roll was not continued")


def no_return(site):
    site.write("no-return", NO_RETURN)
    command = f"{ROLL} --node carol --reboot --timeout 40s -- sh /shared/no-return"
    refused(site, "alice", command, "carol has not come back", "carol is offline and in standby")
    wait_for_service(site)
    site.machines("up", "carol")
    site.run("alice", ROLL)


def stop_and_start(site):
    starts, stops = len(actions(site, "start")), len(actions(site, "stop"))
    running = sum(resource["node"] is not None for resource in status(site)["resources"])
    site.run("alice", "pengine cluster stop")
    for name in ALL:
        site.run(name, "! pgrep -x 'corosync|pengined|postgres|nginx'")
    # Two nodes have quorum long before the third one comes.
    for name in ["alice", "bob"]:
        site.reboot(name)
    site.wait_for("alice", "pengine status | grep '^Idle'")
    site.run("carol", "pengine cluster start")
    wait_for_service(site)
    counts = len(actions(site, "start")) - starts, len(actions(site, "stop")) - stops
    site.expect(counts == (running, running), f"{running} instances had {counts} starts and stops")


def steps(site):
    prepare(site)
    for step in [nowhere_to_go, whole_roll, failing_command, killed, no_return, stop_and_start]:
        step(site)
    site.expect(not site.fenced(), f"fenced: {site.fenced()}")
    promised = set(lines(site, "acknowledged"))
    lost = promised - set(site.run("alice", f"{PSQL} -c 'select id from rows'").split())
    site.expect(not lost, f"{len(lost)} of {len(promised)} acknowledged rows are lost")
    print(f"all {len(promised)} acknowledged rows are there")
