"""One machine runs systemd units that behave in awkward ways (EXEC-23, EXEC-27, EXEC-29, EXEC-32, NODE-16, STON-13)."""

import time

M = "alice"
STORAGE = "[Unit]\nBefore=resource-agents-deps.target\n[Service]\nExecStart=/bin/sleep infinity\n"


def add(site, unit, operations="op monitor interval=1s"):
    name = unit.split(".")[0]
    return site.attempt(M, f"pengine configure primitive {name} systemd:{unit} {operations} --wait")


def starts(site):
    for unit in ["shop", "cond"]:
        result = add(site, unit)
        site.expect(result.returncode and f"start of {unit}" in result.stdout, f"{unit} counts as started: {result}")
    for unit in ["fork", "once", "over", "late", "slow", "badstop", "app.target"]:
        site.expect(add(site, unit).returncode == 0, f"{unit} doesn't start")
    log = site.run(M, "journalctl --unit pengined --output cat")
    site.expect("fork_start_0 on alice succeeded" in log and "shop_start_0 on alice failed" in log, "the log is bare")
    site.expect(site.run(M, "systemctl show --value --property Restart over") == "no", "systemd restarts over")
    site.run(M, "pengine resource delete shop cond --wait")


def stops(site):
    site.run(M, "pengine resource stop badstop app over --wait")
    site.expect(site.attempt(M, "systemctl is-active part").stdout == "inactive\n", "app has stopped before its part")
    site.expect(site.run(M, "systemctl show --value --property Restart over") == "always", "the drop-in stays")
    add(site, "stuck", "op stop timeout=5s")
    result = site.attempt(M, "pengine resource stop stuck --wait")
    site.expect(result.returncode and "live on" in result.stdout, f"stuck counts as stopped: {result}")
    site.run(M, "pkill -KILL --full 'slee[p] 77777'; pengine resource cleanup stuck --wait")


def crash(site):
    site.run(M, "pengine configure primitive victim systemd:tpl@victim op monitor interval=1h --wait; sleep 2")
    main = "systemctl show --value --property MainPID tpl@victim"
    old = site.run(M, main)
    has_returned = f'! {main} | grep --quiet --line-regexp --extended-regexp "0|{old}"'
    (site.shared / "return").write_text(f"until {has_returned}; do sleep 0.01; done\n")
    result = site.attempt(M, f"date +%s.%N; kill -KILL {old}; timeout 100 sh /shared/return && date +%s.%N")
    site.expect(result.returncode == 0, "the crash of a unit is not noticed before its next monitor")
    began, ended = map(float, result.stdout.split())
    print(f"figure: a crashed unit has a new process after {ended - began:.2f} s")
    site.run(M, "pengine resource cleanup victim --wait; pengine resource delete victim --wait")


def reexecution(site):
    site.run(M, "pengine resource restart slow; for _ in $(seq 8); do systemctl daemon-reexec; sleep 1; done")
    site.wait_for(M, "pengine resource start slow --wait")
    site.expect("monitor" not in site.run(M, "pengine resource failcount"), "a healthy unit has failed")
    site.expect("failed" not in site.run(M, "pengine status"), "a healthy unit has failed")


def restart_of_the_daemon(site):
    site.run(M, "systemctl reload --no-block slow; systemctl kill --kill-whom=main --signal=KILL pengined")
    site.wait_for(M, "pengine status")
    site.expect(site.run(M, "systemctl is-active slow || true") == "reloading", "the daemon has waited for slow")
    site.wait_for(M, "pengine resource start slow --wait && systemctl is-active slow | grep -x active")
    before = site.run(M, "systemctl show --property MainPID slow fork")
    site.run(M, "pengine cluster restart-daemon")
    site.expect(site.run(M, "systemctl show --property MainPID slow fork") == before, "restart-daemon restarts units")


def many_units(site):
    (site.shared / "many.crm").write_text("".join(f"primitive t{n} systemd:tpl@{n}\n" for n in range(40)))
    count = "journalctl _PID=1 --output cat | grep --count '^Reloading\\.*$' || true"
    reloads, began = site.run(M, count), time.monotonic()
    site.run(M, "pengine configure load update /shared/many.crm --wait")
    print(f"figure: 40 units start in {time.monotonic() - began:.1f} s")
    site.run(M, "pengine resource stop $(seq --format t%g 0 39) --wait")
    site.expect(int(site.run(M, count)) <= int(reloads) + 2, "units make systemd reload")
    site.run(M, "time systemctl start $(seq --format tpl@%g 0 39); systemctl stop 'tpl@*'")


def protection(site):
    site.run(M, "pengine configure primitive plain ocf:pengine:Service op monitor interval=1s --wait")
    show = "cut -d' ' -f19 /proc/$pid/stat; cat /proc/$pid/oom_score_adj; grep ^Seccomp: /proc/$pid/status"
    of_daemon = site.run(M, f"pid=$(pidof pengined); {show}").split()
    of_service = site.run(M, f"pid=$(cat /run/resource-agents/Service-plain.pid); {show}").split()
    of_systemd = site.run(M, f"pid=1; {show}").split()
    site.expect(of_service == ["0", "0", *of_systemd[2:]], f"a service inherits {of_service}")
    site.expect(of_daemon[0] == "-5", f"the daemon has {of_daemon}")
    # A container may lack the right to protect a process.
    if site.attempt(M, "choom --adjust -1000 -- true").returncode == 0:
        site.expect(of_daemon[1] == "-1000", f"the daemon has {of_daemon}")
    else:
        print("skipped: these machines can't protect a process from the OOM killer")


def stalled_journal(site):
    # Each change writes some entries, and the journal's socket takes at most 512.
    changes = "for n in $(seq 400); do timeout 10 pengine node attribute set alice round $n >/dev/null || exit; done"
    result = site.attempt(
        M, f"pkill -STOP systemd-journal; ({changes}); set -- $?; pkill -CONT systemd-journal; exit $1"
    )
    site.expect(result.returncode == 0, f"a stalled journal stops the daemon: {result}")
    site.wait_for(M, "journalctl PENGINE_OPERATION=plain_start_0 PENGINE_NODE=alice | grep succeeded")


def shutdown(site):
    site.reboot(M)
    log = site.run(M, "journalctl --boot -1 --output cat | tail -150")
    site.expect("ordering cycle" not in log, "the shutdown has a circle")
    ends = ["late_stop_0 on alice succeeded", "slow_stop_0 on alice succeeded"]
    site.expect(all(0 <= log.find(end) < log.find("Stopping storage.service") for end in ends), "storage goes first")
    site.expect("alice failed" not in log, "a unit stops behind the daemon's back")
    site.wait_for(M, "systemctl is-active late slow --quiet")


def sbd(site):
    site.run(M, "systemctl stop pengined; systemctl enable sbd; systemctl is-active corosync")
    site.expect(site.attempt(M, "systemctl start pengined").returncode, "the daemon starts without sbd")
    site.run(M, "echo SBD_DEVICE=/dev/pill >>/etc/default/sbd; systemctl disable sbd; systemctl restart pengined")
    # Fence agents inherit the daemon's variables, and fence_sbd may take its disks from there.
    pid = "pid=$(systemctl show --property=MainPID --value pengined)"
    site.run(M, f"{pid}; grep --null-data --line-regexp SBD_DEVICE=/dev/pill /proc/$pid/environ")


def steps(site):
    site.boot(M, named_as_nodes=True)
    (site.shared / "units/storage.service").write_text(STORAGE)
    site.run(M, "cp -r /shared/units/* /etc/systemd/system; systemctl daemon-reload")
    site.run(M, "systemctl add-wants resource-agents-deps.target storage.service")
    site.run(M, "echo PENGINED_OPTIONS=--standalone >/etc/default/pengined; systemctl enable --now pengined")
    for part in [
        starts,
        stops,
        crash,
        reexecution,
        restart_of_the_daemon,
        many_units,
        protection,
        stalled_journal,
        shutdown,
        sbd,
    ]:
        part(site)
