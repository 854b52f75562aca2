"""An agent like Trace that also records the lists of each notification, and steps for a promotable clone `db` of it."""

from .cluster import Cluster

AGENTS = {
    "Listener": r"""#!/bin/sh
if [ "$1" = notify ]; then
    read -r now _ </proc/uptime
    service=${OCF_RESOURCE_INSTANCE%:*}
    line="$now $(cat /run/drill/name) $service hears"
    line="$line $OCF_RESKEY_CRM_meta_notify_type-$OCF_RESKEY_CRM_meta_notify_operation"
    for list in start stop promote demote promoted active; do
        nodes=$(printenv "OCF_RESKEY_CRM_meta_notify_${list}_uname" | xargs --max-args=1 | sort -u | paste -sd,)
        line="$line $list=$nodes"
    done
    echo "$line state=$(cat "/run/drill/$service.state" 2>/dev/null || echo down)" >>/srv/trace
fi
exec "$(dirname "$0")/Trace" "$@"
"""
}


def heard(c: Cluster, node: str, service: str = "db") -> list[tuple[str, dict[str, str]]]:
    """The post notifications that an instance has got since the mark, each as its name and its lists."""
    lines = [line.split() for line in c.seen(f"{node} {service} hears (?P<part>post-.*)")]
    return [(name, dict(word.split("=") for word in lists)) for name, *lists in lines]


def story(c: Cluster, node: str, service: str = "db") -> list[str]:
    """The same in short, as in "post-promote n2"."""
    return [f"{name} {lists[name.removeprefix('post-')]}" for name, lists in heard(c, node, service)]


def set_score(c: Cluster, node: str, score: int) -> None:
    c.run(node, f"crm_attribute --node {node} --name master-db --update {score}")


def switch_over(c: Cluster, node: str, score: int) -> None:
    count = len(c.seen(f"{node} db post-promote done"))
    set_score(c, node, score)
    c.wait(lambda: len(c.seen(f"{node} db post-promote done")) > count, f"{node} is not promoted", within=40)
    c.settle()


def begin_slow_start(c: Cluster, primary: str, *slow: str) -> None:
    switch_over(c, primary, 100)
    for node in slow:
        c.admin(primary, f"node standby {node}")
    c.wait_running("db", *(node for node in c.nodes if node not in slow))
    c.settle()
    c.mark()
    for node in slow:
        c.hold(node, "db", "start")
        c.admin(primary, f"node online {node}")
        c.wait(f"{node} db start begins", f"the replica on {node} does not start")


def expect_idle(c: Cluster) -> None:
    c.settle()
    coordinator = c.coordinator_first()[0]
    c.wait(lambda: "S_IDLE" in c.ask(coordinator, f"crmadmin -S {coordinator}").output, "decisions go on", within=20)
