# shellcheck shell=bash
# Installs and builds what the steps of .ci/run need.

# The services and the browser that tests use.
services=(
  acl apache2 bind9 bind9-host bridge-utils bsdutils chromium chromium-driver chromium-headless-shell corosync corosync-qdevice corosync-qnetd crmsh crun
  curl dbus-daemon debootstrap dovecot-core drbd-utils fence-agents iproute2 iptables iputils-arping iputils-ping isc-dhcp-server
  kmod ldap-utils libcfg-dev libcmap-dev libcorosync-common-dev libcpg-dev libnss-wrapper libpam-wrapper libpam0g-dev libquorum-dev
  libvotequorum-dev libxml2-utils lintian net-tools nftables nginx pacemaker pacemaker-cli-utils pacemaker-resource-agents pcs
  podman postfix postgresql procps prometheus prometheus-hacluster-exporter psmisc python3 python3-venv redis-server
  resource-agents resource-agents-paf rpm rsync rsyslog sbd shellcheck slapd systemd systemd-container tzdata xinetd
)

install_component() {
  cargo "${1/rust/}" --version >/dev/null 2>&1 || rustup component add "$1"
}

# Installs Debian's packages, if this user can. The steps check for themselves what they need.
install_packages() {
  local package log missing=()
  for package in "$@"; do
    [[ $(dpkg-query --show --showformat='${db:Status-Abbrev}' "$package" 2>/dev/null) == ii* ]] || missing+=("$package")
  done
  if [ ${#missing[@]} = 0 ]; then
    return
  elif [ "$(id -u)" != 0 ] || ! command -v apt-get >/dev/null; then
    echo "missing, and only root on Debian can install them: ${missing[*]}"
  elif log=$(install_without_starting "${missing[@]}" 2>&1); then
    echo "installed: ${missing[*]}"
  else
    printf 'these can not be installed: %s\n%s\n' "${missing[*]}" "$(tail -n 3 <<<"$log")"
  fi
}

install_without_starting() {
  # This policy keeps Debian from starting the installed services.
  local policy=/usr/sbin/policy-rc.d ours=
  [ -e "$policy" ] || { printf '#!/bin/sh\nexit 101\n' >"$policy" && chmod 755 "$policy" && ours=yes; }
  apt-get update -qq && DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends "$@"
  local status=$?
  [ -z "$ours" ] || rm -f "$policy"
  # Its package enables it, and it would reset this machine for a cluster that isn't there.
  [[ " $* " != *" sbd "* ]] || systemctl disable sbd sbd_remote
  return "$status"
}

# Also sets `cluster` to the option for a daemon with corosync. It stays empty if corosync's libraries are missing.
install_services() {
  [ -z "${has_services-}" ] || return 0
  has_services=yes
  install_packages "${services[@]}"
  mapfile -t cluster < <(packaging/corosync-feature)
  [ ${#cluster[@]} != 0 ] || skip "corosync's libraries are not installed, so the daemon is built and tested without them"
}

# Installs a package such as mdbook=0.5.2 from conda-forge into a folder. Fails, and says why, if it can't.
install_from_conda() {
  local package=$1 folder=$2 log
  [ ! -d "$folder/bin" ] || return 0
  if ! command -v micromamba >/dev/null; then
    echo "micromamba is needed to install $package"
    return 1
  elif ! log=$(micromamba create --yes --quiet --prefix "$folder" --channel conda-forge "$package" 2>&1); then
    tail -n 3 <<<"$log"
    return 1
  fi
}

# With this profile and an example, cargo chooses the same features as for the tests, so they share all that is compiled.
build_as_for_tests() {
  cargo build --profile test --workspace --example plan_file "$@"
}

build_cluster_programs() {
  install_services
  build_as_for_tests "${cluster[@]}" --bin pengine --bin pengined --bin pengine-remoted
}
