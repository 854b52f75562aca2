# shellcheck shell=bash
# The steps of .ci/run that start drills. These go on in the background until `finish_drills`.

# The processes, and the step that has started each.
declare -A drills=()

# Sets `can_drill`, and builds the programs if it is true.
prepare_drills() {
  [ -z "${can_drill-}" ] || return 0
  install_services
  can_drill=false
  if [ ${#cluster[@]} = 0 ] || ! command -v corosync >/dev/null || ! command -v python3 >/dev/null; then
    skip "the drills and the tests of clients need corosync, its libraries and Python"
  elif ! unshare --net --mount --pid --fork true 2>/dev/null; then
    skip "the drills and the tests of clients need root, to make namespaces"
  else
    can_drill=true
    build_cluster_programs
    rm -rf target/drills
    mkdir -p target/drills/programs
    cp target/debug/{pengine,pengined,pengine-remoted} target/drills/programs
  fi
}

start_drills() {
  "tests/drills/$1" target/drills/programs "${@:2}" --jobs 8 --keep target/drills/logs >>target/drills/results 2>&1 &
  drills[$!]=$failing_step
}

finish_drills() {
  [ ${#drills[@]} != 0 ] || return 0
  heading "results of the drills"
  local process failed=
  for process in "${!drills[@]}"; do
    wait "$process" || failed=${drills[$process]}
  done
  drills=()
  cat target/drills/results
  sed --quiet 's/^SKIP /the drill /p' target/drills/results >>"$PENGINE_SKIP_LOG"
  rm target/drills/results
  if [ -n "$failed" ]; then
    failing_step=$failed
    echo "the traces and logs are in target/drills/logs"
    exit 1
  fi
}

# The steps `drills` and `other-drills` each have as many running as two cores can bear.
make_room_for_drills() {
  [[ ${drills[*]} != *drills* ]] || finish_drills
}

stop_drills() {
  [ ${#drills[@]} = 0 ] || kill "${!drills[@]}" 2>/dev/null || true
}

# Prints the drills that need the programs of a release, or with --files-without-match the others.
drills_of_upgrades() {
  grep "$1" '^RELEASED = True' tests/drills/cases/*.py | xargs basename --suffix=.py
}

# A checksum of the name decides, so a new drill doesn't push another one out of the sample.
is_in_sample() {
  local checksum
  checksum=$(cksum <<<"$1")
  [[ $1 == ordinary-* ]] || ((${checksum%% *} % 4 == 0))
}

# Starts the drills of the `sample`, or the `others`.
start_part_of_drills() {
  prepare_drills
  $can_drill || return 0
  local name part names=() slow='bundle-galera|remote-(many|reconnect-interval|hangs|power-loss|maintenance)'
  for name in $(drills_of_upgrades --files-without-match | grep --invert-match --line-regexp --extended-regexp "$slow"); do
    if is_in_sample "$name"; then part=sample; else part=others; fi
    [ "$part" != "$1" ] || names+=("$name")
  done
  make_room_for_drills
  start_drills check "${names[@]}" --nuisance 1 --one-in 8
}

step_drills() {
  start_part_of_drills sample
  ! $can_drill || start_drills storm/storm 40000,40001
}

step_other_drills() { start_part_of_drills others; }

step_upgrades() {
  prepare_drills
  $can_drill || return 0
  local release=73f3cc43 folder names
  if ! git cat-file -e "$release" 2>/dev/null; then
    skip "this copy lacks the commit $release, so upgrades from it are not tested"
    return
  fi
  folder=$(nice tests/drills/build-released "$release")
  make_room_for_drills
  mapfile -t names < <(drills_of_upgrades --files-with-matches)
  start_drills check --released "$folder" "${names[@]}"
}

step_storms() {
  prepare_drills
  $can_drill || return 0
  make_room_for_drills
  start_drills storm/storm 2,7,10,20002,30002,30003
  local stock
  if stock=$(tests/drills/unpack-remoted target/drills/stock); then
    start_drills check --remoted "$stock" remote-tools remote-connection-moves
  else
    skip "the drills with Pacemaker's remote daemon need its package"
  fi
}
