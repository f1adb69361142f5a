# shellcheck shell=bash disable=SC2016,SC2034
about='an etcd that somebody started by hand serves, and the unit has failed'
fault='stop; systemd-run --quiet --unit=lab-login --slice=user.slice --uid=etcd --property=EnvironmentFile=/etc/default/etcd \
    --setenv=ETCD_NAME="$(hostname)" --setenv=ETCD_DATA_DIR="$data" etcd
  until ss -Htln "sport = :2379" | grep -q .; do sleep 0.1; done; start'
undo='systemctl stop lab-login; start'
finding=etcd-outside-unit
by_hand='kill [0-9]+'

check_cure() { expect "$(lab ssh 2 systemctl is-active etcd)" '^active$'; }
