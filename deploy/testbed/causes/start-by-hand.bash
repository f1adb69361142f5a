# shellcheck shell=bash disable=SC2016,SC2034
about='an etcd that somebody started by hand serves, and the unit has failed'
fault='stop; set -a; ETCD_NAME=$(hostname) ETCD_DATA_DIR=$data; . /etc/default/etcd
  systemd-run --quiet --scope --unit=session-lab setpriv --reuid etcd --regid etcd --clear-groups nohup etcd </dev/null >/dev/null 2>&1 &
  until ss -Htln "sport = :2379" | grep -q .; do sleep 0.1; done; start'
undo='systemctl stop session-lab.scope; start'
finding=etcd-outside-unit
by_hand='kill [0-9]+'

check_cure() { expect "$(lab ssh 2 systemctl is-active etcd)" '^active$'; }
