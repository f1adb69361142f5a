# shellcheck shell=bash disable=SC2016,SC2034
about='the data belongs to root now'
fault='stop; chown -R root: "$data/member"; start'
undo='chown -R --reference="$data" "$data/member"'
finding=wrong-owner
cure='fix owner on 10.0.1.2'
short=yes

check_cure() { expect "$(lab ssh 2 sudo stat -c %U /var/lib/etcd/default/member)" '^etcd$'; }
