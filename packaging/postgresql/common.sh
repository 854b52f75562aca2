# shellcheck shell=bash disable=SC2034
# What the scripts for a PostgreSQL cluster share. docs/database.md explains them.
set -euo pipefail
shopt -s inherit_errexit
export LC_ALL=C
cd /

settings=/etc/pengine/postgresql
# shellcheck source=/dev/null
[ ! -e $settings ] || source $settings
: "${VERSION:=17}" "${RESOURCE:=db}" "${CLONE:=dbs}"
data=/var/lib/postgresql/$VERSION/main
config=/etc/postgresql/$VERSION/main
PATH=/var/lib/pengine/tools:/usr/lib/postgresql/$VERSION/bin:$PATH

# These files are outside the data directory, where a repair would delete them.
state=/var/lib/pengine-postgresql
# The last timeline on which this node was the primary.
was_primary=$state/primary-timeline
# While this exists, the data is unusable. It has the identifier of the database.
repairing=$state/repairing

as_postgres() { setpriv --reuid=postgres --regid=postgres --init-groups env HOME=/var/lib/postgresql PGCTLTIMEOUT=86400 "$@"; }
control() { as_postgres pg_controldata "$data" | sed -n "s/^$1: *//p"; }
ask_here() { as_postgres timeout 10 psql -XwAtq -c "$1"; }

# After a boot, the number in postmaster.pid may belong to another process.
is_running() { [ -s "$data/postmaster.pid" ] && [ "/proc/$(head -n 1 "$data/postmaster.pid")/cwd" -ef "$data" ]; }

# Writes a line to a file, so that it outlasts a power loss.
remember() {
  mkdir -p $state
  echo "$2" >"$1.new"
  sync "$1.new"
  mv "$1.new" "$1"
  sync $state
}

# Runs the server with these options and without clients, until its data is consistent. Then it shuts down cleanly.
start_and_stop() {
  as_postgres rm -f "$data/postmaster.pid" &&
    as_postgres pg_ctl --silent --pgdata "$config" --options "--hot_standby=on --listen_addresses= $1" start &&
    as_postgres pg_ctl --silent --pgdata "$config" stop
}

# Replaces the data by a copy from another server. The old data stays as main.old.
copy_from() {
  as_postgres rm -rf "$data.new"
  as_postgres pg_basebackup --no-password --host "$1" --username replicator --checkpoint fast --pgdata "$data.new"
  as_postgres touch "$data.new/standby.signal"
  [ ! -e "$data" ] || as_postgres mv --no-target-directory --backup=numbered "$data" "$data.old"
  as_postgres mv --no-target-directory "$data.new" "$data"
  sync "$data" "${data%/*}"
}
