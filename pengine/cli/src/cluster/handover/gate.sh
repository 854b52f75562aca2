#!/bin/sh
# Closes or opens the gate in front of Pacemaker's tools on this machine (IPC-30 to IPC-33). gate.rs puts the text of wait.sh into $waiting.
#   close        calls wait from now on
#   close-own    so do those of our own tools, which become links to Pacemaker's
#   renew        a closed gate stays closed for another ten minutes
#   open
set -eu
folder=/run/pengine-handover
own=/var/lib/pengine/tools
writers='attrd_updater cibadmin crm_attribute crm_resource crm_ticket stonith_admin'
tools="$writers crm_mon crm_node crmadmin"

is_covered() { grep -q " $(realpath "/usr/sbin/$1") " /proc/self/mountinfo; }

# A mount leaves the package's files as they are, and doesn't outlast a reboot.
cover() {
  # A link is one of our tools, from the compatibility packages.
  if [ -L "/usr/sbin/$1" ] || [ ! -f "/usr/sbin/$1" ] || is_covered "$1"; then return; fi
  cp -a "/usr/sbin/$1" "$folder/real/$1"
  # The cover has the mode and the security label of the tool.
  cp -a --attributes-only "/usr/sbin/$1" "$folder/covers/$1"
  echo "#!/bin/sh $folder/wait" >"$folder/covers/$1"
  mount --bind "$folder/covers/$1" "/usr/sbin/$1"
}

# Services that pengined has started have our tools in their search path for as long as they run.
redirect_own() {
  [ -d "$folder/own" ] || cp -a "$own" "$folder/own"
  for link in "$own"/*; do
    stock=/usr/sbin/${link##*/}
    [ -L "$stock" ] || [ ! -f "$stock" ] || ln -sfn "$stock" "$link"
  done
}

is_writing() {
  grep -lsxE "$(echo "$writers" | tr ' ' '|')" /proc/[0-9]*/comm | while read -r process; do
    [ "$(readlink "${process%comm}exe")" = "$(realpath /bin/sh)" ] || echo "$process"
  done | grep -q .
}

# The gate opens by itself if the handover is killed.
renew() {
  read -r uptime _ </proc/uptime
  echo $((${uptime%.*} + 600)) >$folder/closed.new && chmod 644 $folder/closed.new && mv $folder/closed.new $folder/closed
}

close() {
  mkdir -p $folder
  # Programs often can't run from /run itself.
  mountpoint -q $folder || mount -t tmpfs -o mode=755,size=32m pengine-handover $folder
  install -d -m 755 $folder/real $folder/covers
  [ -e $folder/wait ] || { printf '%s' "${waiting:?}" >$folder/wait && chmod 644 $folder/wait; }
  renew
  for tool in $tools; do cover "$tool"; done
  [ "$1" = close ] || redirect_own
  # A call that has passed gets time to end. One that takes longer waits for something else.
  tries=0
  while is_writing && [ $((tries += 1)) -lt 50 ]; do sleep 0.2; done
}

open() {
  mountpoint -q $folder || return 0
  if [ -d $folder/own ] && systemctl --quiet is-active pengined; then
    for link in "$folder/own"/*; do ln -sfn "$(readlink "$link")" "$own/${link##*/}"; done
  fi
  for tool in $tools; do
    [ -L "/usr/sbin/$tool" ] || ! is_covered "$tool" || umount --lazy "/usr/sbin/$tool"
  done
  rm -f $folder/closed
  # Calls that have just come to a cover still need the script.
  sleep 1
  umount --lazy $folder
  rmdir $folder
}

case $1 in
  open) open ;;
  renew) [ ! -e $folder/closed ] || renew ;;
  *) close "$1" ;;
esac
