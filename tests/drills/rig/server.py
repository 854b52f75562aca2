"""An agent for a server that detaches itself and writes a pid file, as most do. It takes no time of its own."""

AGENTS = {
    "Server": """#!/bin/sh
file=/run/$OCF_RESOURCE_INSTANCE.pid
is_alive() { grep -qs '^State:.[^Z]' "/proc/$(cat "$file" 2>/dev/null || echo none)/status"; }
case $1 in
start)
    is_alive || setsid --fork $OCF_RESKEY_through sh -c 'echo $$ >"$0"; exec sleep 9999' "$file" \\
        </dev/null >/dev/null 2>&1
    until is_alive; do sleep 0.01; done
    read -r now _ </proc/uptime
    echo "$now $(cat /run/drill/name) $OCF_RESOURCE_INSTANCE serves" >>/srv/trace ;;
stop) ! is_alive || kill "$(cat "$file")"; rm -f "$file" ;;
monitor) is_alive || exit 7 ;;
meta-data) echo '<resource-agent name="Server"><version>1.1</version><parameters>
    <parameter name="through"><content type="string"/></parameter></parameters><actions/></resource-agent>' ;;
esac
"""
}
