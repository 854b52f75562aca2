"""Two machines run a web service with the last release. They are upgraded, rebooted, lose power, and are purged."""

NEEDS_RELEASE = True
BOTH = ["alice", "bob"]
ONLINE = "pengine crm_mon -1 | grep 'Online: . alice bob'"
PAGE = "curl --silent --max-time 1 http://192.0.2.8/ | grep hello"
FOLDERS = """mkdir -p /srv/web/exported /srv/web/htdocs; echo hello >/srv/web/exported/index.html
sed s/192.168.1.8/192.0.2.8/ /shared/nginx.conf >/srv/web/nginx.conf"""
# Together with the way in which the cluster is made, these are the commands of the tutorial of 0.1.3.
WEB_SERVICE = """pengine configure primitive address IPaddr2 ip=192.0.2.8 cidr_netmask=24
pengine configure primitive pages Filesystem device=/srv/web/exported directory=/srv/web/htdocs \\
  fstype=none options=bind force_unmount=safe
pengine configure primitive server nginx configfile=/srv/web/nginx.conf httpd=/usr/sbin/nginx
pengine configure group web address pages server
pengine property fencing-enabled=false"""

LOG_IN = """jar=$(mktemp); get() {{ curl --silent --location --cookie $jar --cookie-jar $jar "$@"; }}
token=$(get http://127.0.0.1:7630/ | grep --only-matching --perl-regexp 'name="token" value="\\K[^"]*')
get --data "token=$token&to=/&name={}&password={}" http://127.0.0.1:7630/login | grep --quiet bob"""


def server(site):
    """The machine and the process of the web server."""
    found = [(name, site.attempt(name, "pidof nginx").stdout) for name in BOTH]
    found = [place for place in found if place[1].strip().isdigit()]
    site.expect(len(found) == 1, f"the web server runs here: {found}")
    return found[0]


def both_online(site):
    site.wait_for("alice", ONLINE)
    site.wait_for("alice", "pengine resource start web --wait")


def build_web_cluster(site):
    site.write_corosync_files()
    site.start_daemons(*BOTH)
    for name in BOTH:
        site.run(name, FOLDERS)
    site.wait_for("alice", ONLINE)
    site.run("alice", WEB_SERVICE)
    both_online(site)
    site.run("alice", "pengine node standby alice; pengine node online alice")
    site.run("alice", "pengine configure rsc_defaults resource-stickiness=100")
    site.run("alice", "pengine configure primitive power stonith:fence_note pcmk_host_list=alice,bob")
    site.run("alice", "pengine property fencing-enabled=true --wait")
    site.wait_for("bob", PAGE)


def upgrade(site):
    before = server(site)
    for name in BOTH:
        site.run(name, "dpkg --force-confold --install /shared/new/*.deb; pengine cluster restart-daemon")
        site.run(name, "cmp /proc/$(pidof pengined)/exe /usr/sbin/pengined")
    site.expect(server(site) == before and not site.fenced(), "the upgrade disturbs the service")


def doctor(site):
    site.run("alice", "pengine cluster doctor")
    site.run("alice", "pengine configure primitive ssh systemd:ssh meta target-role=Stopped is-managed=false")
    site.run("bob", "chmod -x /usr/lib/ocf/resource.d/heartbeat/nginx; touch /shared/no-answer")
    found = site.attempt("alice", "pengine cluster doctor").stdout
    site.run("bob", "chmod +x /usr/lib/ocf/resource.d/heartbeat/nginx; rm /shared/no-answer")
    for words in [
        "bob: the agent ocf:heartbeat:nginx",
        "bob: ssh.service starts at boot",
        "device power doesn't respond",
    ]:
        site.expect(words in found, f"the doctor misses '{words}': {found}")


def failures(site):
    first = server(site)[0]
    site.reboot(first)
    both_online(site)
    second = server(site)[0]
    site.expect(second != first and not site.fenced(), "a reboot doesn't move the service in order")
    site.machines("kill", second)
    site.wait_for(first, PAGE)
    site.expect(site.fenced() == [second], f"fenced: {site.fenced()}")
    site.machines("up", second)
    both_online(site)
    # The device doesn't switch it off, so the daemon hears of its own fencing.
    site.run(first, f"pengine node fence {second}")
    site.wait_for(second, "systemctl is-active pengined | grep -x 'failed\\|inactive'")
    site.run(second, "sleep 3; ! pidof pengined")
    site.reboot(second)
    both_online(site)


def console(site):
    site.run("alice", "systemctl enable --now pengine-console")
    site.wait_for("alice", "curl --silent --location http://127.0.0.1:7630/ | grep -i 'log in'")
    if site.attempt("alice", "ldd /usr/bin/pengine-console | grep libpam").returncode:
        print("skipped: this console was built without PAM")
        return
    site.run("alice", "useradd --groups haclient ann; useradd joe; printf 'ann:secret\\njoe:secret\\n' | chpasswd")
    site.run("alice", "echo 'PENGINE_CONSOLE_OPTIONS=--group haclient' >/etc/default/pengine-console")
    site.run("alice", "systemctl restart pengine-console")
    site.wait_for("alice", LOG_IN.format("ann", "secret"))
    for name, password in [("ann", "wrong"), ("joe", "secret")]:
        site.expect(site.attempt("alice", LOG_IN.format(name, password)).returncode, f"{name} gets in by '{password}'")


def purge(site):
    for name in BOTH:
        site.run(name, "dpkg --purge pengine pengined")
        links = site.run(name, "find /etc/systemd /usr/sbin /var/lib/pengine -xtype l")
        site.expect("pengine" not in links, f"links are left: {links}")
        site.expect(site.attempt(name, "pidof nginx").returncode, "the web server is left")


def steps(site):
    site.boot(*BOTH, packages="released", named_as_nodes=True)
    for part in [build_web_cluster, upgrade, failures, console, doctor, purge]:
        part(site)
