#!/bin/sh
# Writes what explains an incident on this machine to standard output, as a tar archive. It takes no key.
#
#   collect.sh SINCE UNTIL      both in seconds since the epoch
set -u
since=$1 until=$2
work=$(mktemp -d) || exit
trap 'rm -rf "$work"' EXIT
cd "$work" || exit
PATH=/var/lib/pengine/tools:$PATH:/usr/sbin
[ ! -f /usr/sbin/pacemakerd ] || ! systemctl --quiet is-active pacemaker.service 2>/dev/null || PATH=/usr/sbin:$PATH

# Appends the output of a command to a file, with its errors. Programs that aren't installed are left out.
note() {
  file=$1
  shift
  command -v "$1" >/dev/null || return 0
  { echo "\$ $*" && timeout 30 "$@" </dev/null; } >>"$file" 2>&1
  [ $? != 124 ] || echo "$file is incomplete, because $1 was ended after 30 seconds." >>gaps.txt
}

# Writes the newest lines of the journal to a file. It is read backwards, so that both limits cut the oldest lines: before
# systemd 254, --lines with --since gives the first ones. The further lines of an entry begin with a space.
journal() {
  file=$1 most=$2
  shift 2
  command -v journalctl >/dev/null || return 0
  {
    timeout 30 journalctl --no-pager --output=short-iso-precise --reverse --since="@$since" --until="@$((until + 1))" "$@" </dev/null 2>&1
    [ $? != 124 ] || echo "$file lacks its oldest lines, because journalctl was ended after 30 seconds." >>gaps.txt
  } | awk -v most="$most" -v file="$file" '
    NR > most { print file " has only the newest " most " lines. Use --since and --until to collect earlier ones." >>"gaps.txt"; exit }
    /^ / && count { entries[count] = entries[count] "\n" $0; next }
    { entries[++count] = $0 }
    END { while (count) print entries[count--] }' >"$file"
}

[ "$(id -u)" = 0 ] || echo "files and logs may be missing, because they were not collected as root." >>gaps.txt

if ! timeout 30 cibadmin --query </dev/null >cib.xml 2>/dev/null && ! timeout 30 pengine cib query </dev/null >cib.xml 2>/dev/null; then
  rm cib.xml
  echo "cib.xml is missing, because cibadmin has failed or did not answer." >>gaps.txt
fi
note status.txt pengine status
note status.txt crm_mon --one-shot --inactive --failcounts --show-node-attributes
note fencing.txt stonith_admin --history '*' --verbose
note corosync.txt corosync-quorumtool -s
note corosync.txt corosync-cfgtool -s
note system.txt date --iso-8601=seconds
note system.txt uptime
note system.txt df --local --human-readable
note system.txt ip -brief address
note system.txt systemctl --no-pager --all list-units 'pengine*' 'pacemaker*' 'corosync*' 'sbd*' 'booth*'
note versions.txt uname --all
note versions.txt cat /etc/os-release
for program in pengine pengined pengine-remoted; do
  note versions.txt "$program" --version
done
note versions.txt dpkg-query --show 'pengine*' 'pacemaker*' 'corosync*' 'resource-agents*' 'fence-agents*' 'sbd*' 'pcs*' 'crmsh*'
note versions.txt rpm --query --all 'pengine*' 'pacemaker*' 'corosync*' 'resource-agents*' 'fence-agents*' 'sbd*' 'pcs*' 'crmsh*'
journal journal.txt 200000 --unit='pengine*' --unit='pacemaker*' --unit='corosync*' --unit=sbd --unit='booth*'
journal kernel.txt 20000 --priority=warning _TRANSPORT=kernel

for file in /etc/corosync/corosync.conf /etc/default/pengined /etc/default/pengine-remoted /etc/default/pacemaker /etc/default/sbd \
  /etc/sysconfig/pacemaker /etc/sysconfig/sbd; do
  # Corosync's key may be in its configuration.
  [ ! -f "$file" ] || { mkdir -p ".${file%/*}" && sed 's/^\([[:space:]]*key[[:space:]]*:\).*/\1 ******/' "$file" >".$file"; }
done

# The evidence on failures, one file of the daemon in each line.
for file in /var/lib/pengine/evidence/*.json; do
  [ ! -f "$file" ] || { cat "$file" && echo; } >>evidence.txt
done

# The inputs of the span, and three before and after it. These show causes and outcomes.
for directory in /var/lib/pengine/inputs /var/lib/pacemaker/pengine; do
  [ -d "$directory" ] || continue
  mkdir "${directory##*/}"
  find "$directory/" -maxdepth 1 -type f -name 'pe-*' ! -name '*.last' -printf '%T@ %p\n' | sort -n |
    awk -v since="$since" -v until="$until" '$1 < since { early[++count] = $2; next } $1 < until + 1 || late++ < 3 { print $2 }
      END { for (at = count - 2; at <= count; at++) if (at > 0) print early[at] }' | xargs -r cp -p -t "${directory##*/}"
done
if [ -d /var/lib/pengine/actions ] && [ -d inputs ]; then
  find /var/lib/pengine/actions/ -maxdepth 1 -type f -name 'actions-*.jsonl' -newermt "@$since" -exec cp -p -t inputs {} +
fi
tar -cf - .
