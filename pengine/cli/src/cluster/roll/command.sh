#!/bin/sh
# Runs the user's command apart from the session that asks for it. An upgrade must not end halfway because ssh or the roll does.
#
#   start FOLDER ATTEMPT NODE WORD...   starts it
#   look FOLDER ATTEMPT OFFSET          prints a line with its state, and its output from this byte on
set -eu
verb=$1 folder=$2 attempt=$3
shift 3

case $verb in
  start)
    mkdir -p "$folder"
    chmod 700 "$folder"
    # The lock is held until the command has ended. Daemons that the command starts don't inherit it.
    exec 9>"$folder/lock"
    flock --nonblock 9 || { echo "the command of an earlier roll is still running" >&2 && exit 1; }
    rm -f "$folder/status"
    : >"$folder/output"
    echo "$attempt" >"$folder/attempt"
    PENGINE_NODE=$1
    # Nobody could answer the questions of Debian's packages.
    DEBIAN_FRONTEND=noninteractive
    export PENGINE_NODE DEBIAN_FRONTEND
    shift
    cd /
    # shellcheck disable=SC2016 # The inner shell expands these.
    setsid --fork sh -c '(exec "$@") >"$0/output" 2>&1 9>&-; echo $? >"$0/status"' "$folder" "$@" </dev/null >/dev/null 2>&1
    ;;
  look)
    if ! grep -qsxF "$attempt" "$folder/attempt"; then
      echo unknown
      exit
    elif ! flock --nonblock "$folder/lock" true; then
      echo running
    elif [ -s "$folder/status" ]; then
      cat "$folder/status"
    else
      echo lost
    fi
    tail -c "+$1" "$folder/output"
    ;;
esac
