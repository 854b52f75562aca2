# shellcheck shell=bash
# The steps of .ci/run that read or compile the sources, and run nothing.

step_dependencies() {
  if cargo deny --version >/dev/null 2>&1; then
    cargo deny check bans licenses sources
  else
    skip "cargo-deny is not installed, so the licences are not checked"
  fi
  local linked
  linked=$(cargo tree --package pengine --no-default-features --edges no-dev,no-build,no-proc-macro --prefix none | cut -d' ' -f1 | sort -u | grep -cv '^pengine')
  echo "crates linked into the bare library: $linked"
  [ "$linked" -le 20 ] || { echo "too many: the library promises at most 20"; exit 1; }

  cargo tree --package pengine-console >"$scratch/tree"
  if grep aws-lc-sys "$scratch/tree"; then
    echo "the console must not build the TLS library of the remote nodes"
    exit 1
  fi

  if rustup target list --installed 2>/dev/null | grep --quiet wasm32-unknown-unknown || rustup target add wasm32-unknown-unknown >/dev/null 2>&1; then
    cargo check --quiet --package pengine --no-default-features --target wasm32-unknown-unknown
  else
    skip "the target for WebAssembly can't be installed"
  fi
}

step_format() {
  install_component rustfmt
  cargo fmt --all --check
}

step_scripts() {
  install_packages python3-venv shellcheck
  local linters=target/linters
  if { python3 -m venv "$linters" && "$linters/bin/pip" install --quiet ruff==0.17.8 mypy==2.5.0; } >/dev/null 2>&1; then
    "$linters/bin/ruff" check --no-cache tests/clients tests/drills tests/machines tests/vms benches/placement
    "$linters/bin/ruff" format --no-cache --check tests/clients tests/drills tests/machines tests/vms benches/placement
    "$linters/bin/mypy" --strict --cache-dir=/dev/null tests/drills/rig tests/drills/check
    MYPYPATH=tests/drills "$linters/bin/mypy" --strict --cache-dir=/dev/null --scripts-are-modules tests/drills/storm/{storm,judge,histories,fencings,teeth,weather}
    "$linters/bin/mypy" --strict --cache-dir=/dev/null --scripts-are-modules tests/machines/{site_of_machines.py,database.py,stack.py,check,check-causes,check-stacks,compare-patroni}
    MYPYPATH=tests/machines "$linters/bin/mypy" --strict --cache-dir=/dev/null --scripts-are-modules tests/vms/{rig,check,guest/programs/writer}
    "$linters/bin/mypy" --strict --cache-dir=/dev/null --ignore-missing-imports benches/placement
  else
    skip "ruff and mypy can't be installed from PyPI"
  fi
  if command -v shellcheck >/dev/null; then
    shellcheck --external-sources --check-sourced .ci/run benches/{against,compare} tests/soak tests/drills/agents/* tests/drills/{build-released,unpack-remoted} tests/drills/rig/launch.sh \
      tests/machines/{build-released,fence_note,fence_power,machines,mirror} tests/vms/guest/{prepare,wake,programs/{fence_vms,log-in,plug-in,recorder,serve-iscsi}} \
      console/vendor/rebuild.sh packaging/{programs,stage,monitoring/pengine-alert,{rpm,debian,static}/{build,test},rpm/mocks/systemctl} \
      pengine/cli/src/cluster/{setup,report/collect,roll/command,handover/gate,handover/wait}.sh daemon/agents/{resource.d/pengine/Dlm,fence/*}
  else
    skip "shellcheck is not installed"
  fi
}

step_manual() {
  local page mdbook=$PWD/target/mdbook-0.5.2
  while read -r page; do
    grep --quiet --fixed-strings "]($page)" docs/SUMMARY.md || { echo "docs/SUMMARY.md does not list $page"; exit 1; }
  done < <(find docs -name '*.md' ! -name SUMMARY.md -printf '%P\n')
  # tests/engine/links.rs checks that links lead to files, but the book has only the files in docs.
  if grep --line-number --fixed-strings '](../' docs/*.md || grep --line-number --fixed-strings '](../../' docs/*/*.md; then
    echo "these links leave docs, so they would be dead in the book"
    exit 1
  fi
  if install_from_conda mdbook=0.5.2 "$mdbook"; then
    "$mdbook/bin/mdbook" build
  else
    skip "mdbook can't be installed from conda-forge, so the book is not built"
  fi
}

step_clippy() {
  install_component clippy
  install_services
  if [ ${#cluster[@]} != 0 ]; then
    nice cargo clippy --workspace --all-targets --all-features -- -D warnings
  else
    clippy_without_corosync
  fi
}

# Without the feature corosync, other code is compiled.
clippy_without_corosync() {
  nice cargo clippy --workspace --all-targets --features pengine/serde,pengine/json -- -D warnings
}

step_features() {
  install_component clippy
  install_services
  clippy_without_corosync
  nice cargo clippy --package pengine --no-default-features -- -D warnings
  nice cargo clippy --package pengined --no-default-features -- -D warnings
}

step_rustdoc() {
  RUSTDOCFLAGS="-D warnings" nice cargo doc --workspace --no-deps
}

step_oldest_rust() {
  local version folder cargo
  version=$(sed --quiet 's/^rust-version = "\(.*\)"/\1/p' Cargo.toml)
  folder=$PWD/target/rust-$version
  if rustup toolchain install --no-self-update --profile minimal "$version" >/dev/null 2>&1; then
    cargo=(rustup run "$version" cargo)
  elif install_from_conda "rust=$version" "$folder"; then
    cargo=(env "RUSTC=$folder/bin/rustc" cargo)
  else
    skip "neither rustup nor conda-forge can install Rust $version, so the library is not compiled with it"
    return
  fi
  nice "${cargo[@]}" check --locked --target-dir target/oldest-rust --package pengine --no-default-features --features controller
}
