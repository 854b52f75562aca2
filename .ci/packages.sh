# shellcheck shell=bash
# The steps of .ci/run that build packages, or boot machines with them.

build_programs() {
  build_as_for_tests --bins
  build_cluster_programs
}

has_dpkg() { [ -s /var/lib/dpkg/status ] && command -v dpkg-deb >/dev/null; }

can_boot() {
  install_services
  if ! has_dpkg || ! command -v systemd-nspawn >/dev/null || ! command -v debootstrap >/dev/null; then
    skip "booted machines need dpkg, systemd-container and debootstrap"
  elif [ "$(id -u)" != 0 ] || ! findmnt --types cgroup2 >/dev/null || [ "$(mkdir -p target && stat --file-system --format=%T target)" = overlayfs ]; then
    skip "booted machines need root, cgroup2, and a folder that is not on an overlay file system"
  else
    return 0
  fi
  return 1
}

build_debian_packages() {
  [ -z "${has_debian_packages-}" ] || return 0
  has_debian_packages=yes
  build_programs
  packaging/debian/build --programs target/debug
}

step_packages() {
  cargo package --workspace --exclude pengine-benches --exclude pengine-simulation --exclude 'pengine-test*' --no-verify --allow-dirty --quiet
  build_programs
  if has_dpkg; then
    build_debian_packages
    with_skips packaging/debian/test
  else
    skip "this machine doesn't use Debian's packages"
  fi
  if command -v rpmbuild >/dev/null; then
    packaging/rpm/build --programs target/debug
    with_skips packaging/rpm/test
  else
    skip "rpmbuild is not installed"
  fi
}

step_units() {
  can_boot || return 0
  build_debian_packages
  with_skips tests/machines/check units
}

step_machines() {
  can_boot || return 0
  build_debian_packages
  local released
  released=$(tests/machines/build-released)
  with_skips tests/machines/check --released "$released"
  with_skips tests/machines/check-causes target/debian
  with_skips tests/machines/check-stacks
}

step_vms() {
  install_services
  # The emulator removes a qemu-utils from the backports, so it comes first.
  install_packages qemu-system-x86
  install_packages qemu-utils cpio e2fsprogs
  if [ "$(id -u)" != 0 ] || ! has_dpkg || ! command -v qemu-system-x86_64 >/dev/null || ! command -v debootstrap >/dev/null; then
    skip "virtual machines need root, dpkg, qemu and debootstrap"
    return
  fi
  # The processor is emulated, so these need the optimized programs.
  packaging/debian/build
  has_debian_packages=
  with_skips tests/vms/check --jobs 2
}
