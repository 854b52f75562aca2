#!/bin/sh
# Prints how this machine is set up, as lines of the form name=value. A value is empty if it is unknown.
exec 2>/dev/null

echo "user-id=$(id -u)"

for unit in pengined pacemaker corosync corosync-qdevice corosync-qnetd sbd pengine-remoted pacemaker_remote; do
  # Beside our tools, the unit of Pacemaker is only a stand-in.
  case $unit:$(readlink /usr/sbin/pacemakerd) in pacemaker:*pengined) continue ;; esac
  case $unit:$(readlink /usr/sbin/pacemaker-remoted) in pacemaker_remote:*pengine-remoted) continue ;; esac
  echo "$unit-loaded=$(systemctl show --property=LoadState --value "$unit.service")"
  if [ $unit = pacemaker ] && [ -e /etc/systemd/system/pacemaker.service.d/60-pengine-adopted.conf ]; then continue; fi
  echo "$unit-active=$(systemctl is-active "$unit.service")"
  echo "$unit-enabled=$(systemctl is-enabled "$unit.service")"
done

case $(readlink /usr/sbin/pacemakerd) in *pengined) echo "stand-in-enabled=$(systemctl is-enabled pacemaker.service)" ;; esac
# The stand-in for Pacemaker's unit wants corosync, too.
echo "corosync-wanted=$(systemctl show --property=Wants,Requires,BindsTo pengined.service | grep -cE '(corosync|pacemaker)[.]service')"

for record in /var/lib/pengine/handover/*; do
  [ ! -e "$record" ] || echo "handover=$(basename "${record%.*}")"
done
[ ! -d /run/pengine-handover ] || echo "gate=closed"
[ -z "$(find /var/lib/pengine/configuration -name 'generation-*.xml')" ] || echo "saved-configuration=yes"
echo "pengine=$(command -v pengine)"
echo "pengined-version=$(pengined --version | cut -d' ' -f2)"
echo "pengined-program=$(readlink "/proc/$(systemctl show --property=MainPID --value pengined.service)/exe")"
[ ! -e /etc/pengine/webhook ] || echo "webhook=$(sha256sum </etc/pengine/webhook)"

# Prints the last value of a variable in some files, without quotes.
setting() {
  name=$1
  shift
  sed -n "s/^ *$name=//p" "$@" | tail -n 1 | tr -d "\"'"
}

options=$(setting PENGINED_OPTIONS /etc/default/pengined)
echo "options=$options"
echo "start-state=$(setting PCMK_node_start_state /etc/default/pacemaker /etc/sysconfig/pacemaker /etc/default/pengined)"
watchdog=$(echo "$options" | sed -n 's/.*--watchdog[= ] *\([^ ]*\).*/\1/p')
if [ -n "$watchdog" ]; then
  watchdog=${watchdog##*/}
  [ "$watchdog" != watchdog ] || watchdog=watchdog0
  echo "watchdog-s=$(cat "/sys/class/watchdog/$watchdog/timeout")"
fi

# The offsets from UTC in winter and in summer. A service doesn't get the TZ of a login.
zone=$(setting TZ /etc/default/pengined)
offset_on() { env -u TZ ${zone:+"TZ=$zone"} date -d "$1" +%z; }
echo "zone=$(offset_on 'January 15') $(offset_on 'July 15')"

corosync_value() { corosync-cmapctl -g "$1" | sed -n 's/.* = //p'; }
key=$(sed -n 's/^[[:space:]]*keyfile:[[:space:]]*//p' /etc/corosync/corosync.conf | tail -n 1)
echo "corosync-files=$(cat /etc/corosync/corosync.conf "${key:-/etc/corosync/authkey}" | sha256sum)"
echo "two-node-file=$(sed -n 's/^[[:space:]]*two_node:[[:space:]]*//p' /etc/corosync/corosync.conf | tail -n 1)"
echo "two-node=$(corosync_value runtime.votequorum.two_node)"
echo "node-id=$(corosync_value runtime.votequorum.this_node_id)"
echo "quorum-device=$(corosync_value quorum.device.model)"
echo "quorum-device-file=$(sed -n 's/^[[:space:]]*model:[[:space:]]*//p' /etc/corosync/corosync.conf | grep -x net)"
votes=$(corosync-quorumtool -s)
echo "$votes" | sed -n 's/^ *0  *\([0-9][0-9]*\)  *Qdevice.*/votes-of-device=\1/p'
echo "$votes" | sed -n 's/^Total votes: *\([0-9]*\).*/votes-total=\1/p; s/^Quorum: *\([0-9]*\).*/votes-needed=\1/p'
echo "$votes" | sed -n 's/^ *[0-9][0-9]*  *\([0-9][0-9]*\) .*(local).*/votes-own=\1/p'
echo "$votes" | sed -n 's/^Quorate: *Yes.*/quorate=yes/p'
echo "members=$(corosync-cmapctl runtime.members | sed -n 's/^runtime[.]members[.]\([0-9]*\)[.]status .* joined$/\1/p' | sort -n | paste -sd ' ')"
# Only the nodes that can be reached on some link are listed.
echo "links-down=$(corosync-cfgtool -n | sed -n '/ connected/d; s/^ *LINK: \([0-9]\).*(\(.*\)->\(.*\)).* enabled.*/\1,\2,\3/p' | paste -sd ' ')"
compared='\(ring[0-9]_addr\|token\|consensus\|crypto_cipher\|crypto_hash\|cluster_name\)'
echo "corosync-written=$(sed -n "s/^[[:space:]]*${compared}[[:space:]]*:[[:space:]]*\([^[:space:]]*\).*/\1:\2/p" /etc/corosync/corosync.conf | paste -sd ' ')"
echo "corosync-running=$(corosync-cmapctl | sed -n "s/^\(totem\|nodelist[.]node[.][0-9]*\)[.]$compared (.*) = /\2:/p" | paste -sd ' ')"
echo "token-ms=$(corosync_value runtime.config.totem.token)"
echo "consensus-ms=$(corosync_value runtime.config.totem.consensus)"

remote_setting() { setting "$1" /etc/default/pacemaker /etc/sysconfig/pacemaker /etc/default/pengine-remoted /etc/default/pengined; }
place=$(remote_setting PCMK_authkey_location)
echo "remote-key-place=$place"
# The daemons take the first of these files that exists.
for file in "$place" /etc/pacemaker/authkey /etc/corosync/authkey; do
  [ -e "$file" ] || continue
  echo "remote-key-file=$file"
  [ ! -s "$file" ] || echo "remote-key=$(sha256sum <"$file")"
  break
done
[ ! -s /etc/pacemaker/authkey ] || echo "bundle-key=yes"
echo "remote-certificate=$(remote_setting PCMK_cert_file)"
port=$(remote_setting PCMK_remote_port)
echo "remote-hosts=$(ss -Htn state established sport = "${port:-3121}" | wc -l)"

sbd_setting() { setting "$1" /etc/default/sbd /etc/sysconfig/sbd; }
disks=$(sbd_setting SBD_DEVICE)
echo "sbd-disks=$disks"
echo "sbd-options=$(sbd_setting SBD_OPTS)"
echo "sbd-timeout-s=$(sbd_setting SBD_WATCHDOG_TIMEOUT)"
echo "selinux-enforcing=$(cat /sys/fs/selinux/enforce)"
echo "sbd-pacemaker=$(sbd_setting SBD_PACEMAKER)"
if [ -n "$disks" ]; then
  timeout 20 sbd -d "${disks%%;*}" dump </dev/null | sed -n 's/^Timeout (\(watchdog\|msgwait\|loop\)) *: /sbd-\1-s=/p'
fi

# dlm_controld looks for its helper in its own search path. The helper loads Pacemaker's library only when it is called.
for process in $(pidof dlm_controld); do
  search=$(tr '\0' '\n' <"/proc/$process/environ" | sed -n 's/^PATH=//p')
  named=$(sed -n 's/^ *fence_all  *\([^ ]*\).*/\1/p' /etc/dlm/dlm.conf | tail -n 1)
  helper=$(PATH=$search command -v "${named:-dlm_stonith}") || continue
  library=$(grep -ao 'libstonithd[.]so[.][0-9][0-9]*' "$helper" | head -n 1)
  [ -z "$library" ] || find /usr/lib* -maxdepth 2 -name "$library" | grep -q . || echo "dlm-missing-library=$library"
  case ${named:-dlm_stonith}:$search: in dlm_stonith*:/usr/local/sbin:*"${helper%/*}":*) echo "dlm-helper-replaceable=yes" ;; esac
done
exit 0
