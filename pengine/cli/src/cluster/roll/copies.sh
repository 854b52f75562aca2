#!/bin/sh
# Reads or replaces a machine's copy of the progress of a roll.
#
#   read FOLDER               prints the user's id, then whether a roll is running there, then one line for each file
#   write FOLDER FILE TEXT    replaces all files by this one
set -eu
verb=$1 folder=$2

# The shell reads all of this before it runs any of it, so a connection that breaks leaves no partial file.
case $verb in
  read)
    id -u
    [ "$(id -u)" = 0 ] && [ -d "$folder" ] || exit 0
    status=0
    flock --shared --nonblock --conflict-exit-code 75 "$folder" true || status=$?
    case $status in
      0) echo idle ;;
      75) echo running ;;
      *) exit "$status" ;;
    esac
    for file in "$folder"/*.json; do
      [ ! -e "$file" ] || { cat "$file" && echo; }
    done
    ;;
  write)
    umask 077
    mkdir -p "$folder"
    printf %s "$4" >"$folder/$3.new"
    sync "$folder/$3.new"
    mv "$folder/$3.new" "$folder/$3"
    for file in "$folder"/*.json; do
      [ "$file" = "$folder/$3" ] || rm -f "$file"
    done
    sync "$folder"
    ;;
esac
