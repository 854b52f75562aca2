#!/bin/bash
# launch.sh NAME COMMAND...: run a program on a machine, keep its process number while it runs, and trace its end.
name=$1
shift
read -r node </run/drill/name
ulimit -c 0
setsid "$@" >>"/srv/$node/$name.log" 2>&1 &
echo $! >"/run/drill/$name.pid"
exec >/dev/null 2>&1 # the rig waits for this
wait $!
status=$?
read -r now _ </proc/uptime
! rm "/run/drill/$name.unseen" || now="$now #"
echo "$now $node $name ends $status" >>/srv/trace
rm "/run/drill/$name.pid"
