#!/bin/sh
# Stands in for one of Pacemaker's tools during a handover: waits until the gate opens, and then runs the tool (IPC-31).
folder=/run/pengine-handover
tool=$1
shift

# The probes of the new manager are a part of the handover.
is_called_by_manager() {
  process=$PPID
  while [ "$process" -gt 1 ]; do
    { read -r name <"/proc/$process/comm" && read -r state <"/proc/$process/stat"; } 2>/dev/null || return 1
    case $name in pengined | pacemaker-*) return 0 ;; esac
    state=${state##*) ? }
    process=${state%% *}
  done
  return 1
}

is_closed() {
  { read -r until <$folder/closed; } 2>/dev/null && read -r uptime _ </proc/uptime && [ "${uptime%.*}" -lt "$until" ]
}

if [ -z "${PENGINE_HANDOVER-}${CIB_file-}${CIB_shadow-}" ] && ! is_called_by_manager; then
  ! is_closed || [ ! -t 2 ] || echo "${tool##*/}: waiting until the handover of the cluster is complete" >&2
  while is_closed; do sleep 0.5; done
fi
[ ! -x "$folder/real/${tool##*/}" ] || tool=$folder/real/${tool##*/}
exec "$tool" "$@"
