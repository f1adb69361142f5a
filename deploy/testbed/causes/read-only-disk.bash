# shellcheck shell=bash disable=SC2016,SC2034
about='the data directory is mounted read-only'
fault='stop; mount --bind "$data" "$data"; mount -o remount,bind,ro "$data"; start'
undo='stop; umount "$data"'
finding=disk-read-only
by_hand='mount -o remount,rw'
