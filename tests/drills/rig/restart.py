"""Runs `pengine cluster restart-daemon` on machines without systemd. The drill starts the next daemon itself."""

from .cluster import Cluster

SYSTEMCTL = """#!/bin/sh
case "$*" in
"is-active pengined.service") echo active ;;
*=Restart*) echo on-failure ;;
*=MainPID*) cat /run/drill/daemon.pid || echo 0 ;;
*=ActiveState*) echo active ;;
kill*) kill -KILL "$(cat /run/drill/daemon.pid)" ;;
esac
"""
RESTART = "env PATH=/srv/mock:$PATH pengine cluster restart-daemon"


def mock_systemd(c: Cluster) -> None:
    c.write("systemctl", SYSTEMCTL)
    c.run("n1", "mkdir /srv/mock && install /srv/systemctl /srv/mock/")


def begin_restart(c: Cluster, node: str) -> None:
    c.launch(node, "restart", f"sh -c 'exec {RESTART}'")
    c.wait(lambda: not c.runs(node) or not c.runs(node, "restart"), f"the daemon of {node} is not killed")
    c.expect(not c.runs(node), f"the restart of {node} is refused")


def end_restart(c: Cluster, node: str) -> None:
    c.start_daemon(node)
    c.wait(lambda: not c.runs(node, "restart"), f"the command on {node} does not return")
    c.wait(f"{node} restart ends 0", f"the command on {node} fails", within=2)
