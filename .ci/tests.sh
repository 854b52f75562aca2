# shellcheck shell=bash
# The steps of .ci/run that run tests in the foreground.

step_tests() {
  install_services
  nice cargo test --workspace --no-run
  finish_drills
  cargo test --workspace
}

step_thorough() {
  PENGINE_THOROUGH=1 step_tests
}

step_benches() {
  cargo test --workspace --bench stages
}

# Runs an example, and looks for a line that its output must have.
example() {
  local output
  output=$("target/debug/examples/$1")
  grep --quiet --fixed-strings --line-regexp -- "$2" <<<"$output" || { printf '%s does not print "%s", but:\n%s\n' "$1" "$2" "$output"; exit 1; }
  echo "$1: ok"
}

step_examples() {
  build_as_for_tests --examples
  example vm_manager "=> vm runs on c"
  example placement_service "=> web runs on b"
  example replicas "=> web runs on east2, north1, west1"
  example processes "=> worker runs on b"
  example follow_cluster "  stop webserver on datanode4.abc.com"
  example build_cib "start web on alice"
  example simulate_failure "quorum true: fence alice, start web on bob"
  example explain_placement "web will run on: carol"
  example plan_file "stop webserver on snn.abc.com"
}

step_corosync() {
  install_services
  [ ${#cluster[@]} != 0 ] || return 0
  # With the same packages, cargo builds only the daemon again. `--lib` would also optimize the engine's unit tests.
  cargo test --workspace --exclude pengine-engine "${cluster[@]}" --lib -- membership::
  # Corosync takes a node for lost that gets no processor, so few of these run at once.
  cargo test --workspace "${cluster[@]}" --test daemon -- real_cluster:: --test-threads=2
}

step_clients() {
  prepare_drills
  $can_drill || return 0
  with_skips tests/clients/check target/drills/programs --quick
  with_skips tests/clients/check target/drills/programs --quick --own-crm
  with_skips tests/clients/check target/drills/programs --quick --stock-tools
}

step_fuzz() {
  if ! cargo +nightly fuzz --version >/dev/null 2>&1; then
    skip "fuzzing needs a nightly toolchain and cargo-fuzz; the tests call the same functions with random bytes"
    return
  fi
  local target
  tests/fuzz/seed
  for target in parse rules dates run language archive pasted scenario remote; do
    cargo +nightly fuzz run --fuzz-dir tests/fuzz "$target" -- -max_total_time=10 -timeout=60 -verbosity=0
  done
}

step_soak() {
  install_services
  tests/soak
}
