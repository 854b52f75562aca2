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
  if is_closed; then
    notice="${tool##*/}: waiting until the handover of the cluster is complete. If it was interrupted, run it again"
    # A script may take what its tools print for their answer.
    if [ -t 2 ]; then echo "$notice" >&2; else logger --tag pengine "$notice" </dev/null >/dev/null 2>&1; fi
  fi
  while is_closed; do sleep 0.5; done
fi
[ ! -x "$folder/real/${tool##*/}" ] || tool=$folder/real/${tool##*/}
exec "$tool" "$@"
