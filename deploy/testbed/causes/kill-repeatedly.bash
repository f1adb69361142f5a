# shellcheck shell=bash disable=SC2016,SC2034
about='etcd was killed four times, and serves again'
choices='3 --flavor kubespray --etcd 3.6.17'
fault='set_unit [Service] RestartSec=1; sleep 1
  for count in 1 2 3 4; do
    pkill -KILL -x etcd
    until [ "$(systemctl show --property=NRestarts --value "$unit")" -ge "$count" ] && systemctl -q is-active "$unit"; do sleep 0.2; done
    sleep 1
  done'
finding=stops-repeatedly
by_hand='stopped 4 times'
