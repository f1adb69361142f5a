# shellcheck shell=bash disable=SC2016,SC2034
about='data that was set aside fills most of the disk'
fault='mkdir "$data/member.old"
  fallocate -l "$(($(df -m --output=avail "$data" | tail -n 1) - 150))M" "$data/member.old/db"'
undo='rm -r "$data/member.old"'
finding=disk-filling
by_hand='move the data that was set aside'
