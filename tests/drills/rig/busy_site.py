"""The nuisance of a busy site: many services with slow monitors, agents that record attributes, and many visitors.

None of it is in the trace, so a drill sees only its own services.
"""

import time
from dataclasses import replace
from pathlib import Path

from .drill import Drill
from .site import SHARED

NAME = "busy-site"
SERVICES = 200
# The first monitor belongs to the transition that starts the service, so only the later ones are slow.
AGENT = """#!/bin/sh
state=/run/drill/$OCF_RESOURCE_INSTANCE.busy
case $1 in
start) echo new >"$state"; : >/srv/busy-changes ;;
stop) : >"$state"; : >/srv/busy-changes ;;
monitor)
    [ -s "$state" ] || { : >/srv/busy-changes; exit 7; }
    read -r age <"$state"
    if [ "$age" = new ]; then echo old >"$state"; : >/srv/busy-changes; exit 0; fi
    sleep 5
    case $OCF_RESOURCE_INSTANCE in *0) attrd_updater --name "load-of-$OCF_RESOURCE_INSTANCE" --update $$ || : ;; esac ;;
*) exec /usr/lib/ocf/resource.d/drill/Trace "$@" ;;
esac
"""
# With their low priority, they are placed after the drill's services, and don't change where those go.
SERVICE = (
    "primitive busy{number} ocf:drill:Busy op monitor interval={interval}s timeout=20s "
    "meta priority=-1 resource-stickiness=100\n"
)
NOT_ON_REMOTES = "location busy-on-members /^busy[0-9]/ resource-discovery=never rule -inf: #kind ne cluster\n"
VISITORS = Path(__file__).with_name("visitors.py")


def is_at_rest() -> bool:
    """Whether none of its services has been probed, started or stopped lately."""
    file = SHARED / "busy-changes"
    return not file.exists() or time.time() - file.stat().st_mtime > 2


def with_services(drill: Drill) -> Drill:
    services = "".join(SERVICE.format(number=number, interval=15 + number % 21) for number in range(SERVICES))
    config = f"{drill.config}\n{services}{NOT_ON_REMOTES if drill.needs_remoted() else ''}"
    return replace(drill, config=config, agents=drill.agents | {"Busy": AGENT})
