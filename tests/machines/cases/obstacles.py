"""Each of twelve obstacles to a failover is named before anything fails, with its node and its remedy."""

import time

from cases.guide import BOTH, both_online, build_web_cluster, server

INSTALL = "apt-get install --yes --no-install-recommends"
UNIT = "[Service]\nExecStart=/usr/local/bin/shop infinity\n"
UNIT_FILE = "/etc/systemd/system/shop.service"
AGENT = "/usr/lib/ocf/resource.d/heartbeat/IPaddr2"
RELOAD = "systemctl daemon-reload"
STATUS = "pengine status"
DOCTOR = "pengine cluster doctor"


def hidden(path, then=""):
    """The commands that take a file away, and that bring it back."""
    return f"mv {path} /root/hidden; {then}", f"mv /root/hidden {path}; {then}"


# The command that names an obstacle, the commands that plant and remove it on the spare node, and the expected words.
OBSTACLES = {
    "the quorum device is off": (
        STATUS,
        ("systemctl stop corosync-qdevice", "systemctl start corosync-qdevice"),
        ["corosync-qdevice isn't running on {spare}", "systemctl enable --now corosync-qdevice"],
    ),
    "nginx is missing": (STATUS, hidden("/usr/sbin/nginx"), ["{spare} can't run server", "install /usr/sbin/nginx"]),
    "a directory is missing": (
        STATUS,
        hidden("/srv/web/exported"),
        ["{spare} can't run pages", "provide /srv/web/exported on {spare}"],
    ),
    "a configuration file is missing": (
        STATUS,
        hidden("/srv/web/nginx.conf"),
        ["{spare} can't run server", "provide /srv/web/nginx.conf on {spare}"],
    ),
    "a unit's program is missing": (
        STATUS,
        hidden("/usr/local/bin/shop"),
        ["{spare} can't run shop", "install /usr/local/bin/shop on {spare}"],
    ),
    "a unit is missing": (STATUS, hidden(UNIT_FILE, RELOAD), ["{spare} can't run shop", "install shop.service"]),
    "a unit is masked": (
        STATUS,
        (f"mv {UNIT_FILE} /root/hidden; systemctl mask shop", f"mv /root/hidden {UNIT_FILE}; {RELOAD}"),
        ["{spare} can't run shop", "systemctl unmask shop.service"],
    ),
    "an agent is missing": (STATUS, hidden(AGENT), ["{spare} can't run address", "install ocf:heartbeat:IPaddr2"]),
    "an agent rejects the node": (
        STATUS,
        ("ip link del storage", "ip link add storage up type bridge"),
        ["{spare} can't run backup", "validate-all fails", "--validate"],
    ),
    "a unit differs": (
        DOCTOR,
        (f"echo User=nobody >>{UNIT_FILE}; {RELOAD}", f"sed -i /^User=/d {UNIT_FILE}; {RELOAD}"),
        ["the unit shop.service differs", "Copy the right version"],
    ),
    "a disk is nearly full": (
        DOCTOR,
        ("mount -t tmpfs -o size=1M none /mnt; head -c 1020K /dev/zero >/mnt/log", "umount /mnt"),
        ["{spare}: the file system /mnt has used", "Free some"],
    ),
}


def add_quorum_device(site):
    site.boot("judge", packages=None)
    site.run("judge", f"{INSTALL} corosync-qnetd")
    for name in BOTH:
        site.run(name, f"{INSTALL} corosync-qdevice")
    site.run("alice", "pengine cluster add-quorum-device 192.0.2.3")


def add_services(site):
    site.write("shop.service", UNIT)
    for name in BOTH:
        site.run(name, f"cp /shared/shop.service {UNIT_FILE}; cp /usr/bin/sleep /usr/local/bin/shop; {RELOAD}")
        site.run(name, "ip link add storage up type bridge")
    both_online(site)
    site.run("alice", "pengine configure primitive shop systemd:shop")
    site.run("alice", "pengine configure primitive backup IPaddr2 ip=203.0.113.8 cidr_netmask=24 nic=storage")
    site.run("alice", "pengine configure colocation with-shop inf: web shop")
    site.run("alice", "pengine configure colocation with-backup inf: web backup")
    for name in ["shop", "backup"]:
        site.run("alice", f"pengine configure location {name}-at-home {name} 100: alice --wait")


def says(site, name, command, words):
    text = " ".join(site.attempt(name, command).stdout.split())
    return all(word in text for word in words)


def expect_green(site, name):
    site.wait(lambda: says(site, name, STATUS, ["The cluster has no problems"]), "status stays alarmed", 180)
    site.wait_for(name, DOCTOR)


def plant(site, title, place, command, deeds, words):
    """Plant an obstacle on one machine, wait until a command on another one names it, and remove it."""
    (victim, observer), began = place, time.monotonic()
    site.run(victim, deeds[0])
    site.wait(lambda: says(site, observer, command, words), f"{title}, and '{command}' doesn't say {words}", 300)
    print(f"{title}: named after {time.monotonic() - began:.0f} s\n{site.attempt(observer, command).stdout}")
    if command == STATUS:
        site.expect(site.attempt(observer, "pengine audit").returncode, f"{title}, and the audit passes")
    site.run(victim, deeds[1])
    expect_green(site, observer)


def cpu_seconds(site, name):
    """What the daemon and the agents that it has called have used so far."""
    fields = site.run(name, "cat /proc/$(pidof pengined)/stat").split()
    return sum(map(int, fields[13:17])) / 100


def measure_cost(site, active, spare):
    """Print the share of a core that the spare node uses. It runs nothing, so the checks are all that it does."""
    lines = [f"primitive a{n} IPaddr2 ip=192.0.2.{100 + n} cidr_netmask=24" for n in range(95)]
    lines += [f"location home{n} a{n} 100: {active}" for n in range(95)]
    site.write("many.crm", "\n".join(lines))
    site.run(active, "pengine configure load update /shared/many.crm --wait")
    time.sleep(60)
    before, began = cpu_seconds(site, spare), time.monotonic()
    time.sleep(120)
    share = (cpu_seconds(site, spare) - before) / (time.monotonic() - began)
    print(f"With 100 resources, the daemon of the spare node uses {share:.2%} of a core.")
    expect_green(site, active)


def steps(site):
    site.boot(*BOTH)
    build_web_cluster(site)
    add_quorum_device(site)
    add_services(site)
    before = active, _ = server(site)
    [spare] = set(BOTH) - {active}
    expect_green(site, active)
    for title, (command, deeds, words) in OBSTACLES.items():
        plant(site, title, (spare, active), command, deeds, [word.format(spare=spare) for word in words])
    deeds = ("systemctl stop corosync-qnetd", "systemctl start corosync-qnetd")
    words = ["gives alice and bob no vote", "start corosync-qnetd"]
    plant(site, "the quorum device's server is off", ("judge", active), STATUS, deeds, words)
    site.expect(server(site) == before and not site.fenced(), "the checks disturb the service")
    measure_cost(site, active, spare)
