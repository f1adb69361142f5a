# shellcheck shell=bash disable=SC2016,SC2034
about="etcd's unit is stopped and masked"
fault='stop; systemctl --quiet mask "$unit"'
undo='systemctl --quiet unmask "$unit"'
finding=masked
by_hand='systemctl unmask etcd'
