# shellcheck shell=bash disable=SC2016,SC2034
about='the unit gives etcd a misspelled flag'
fault='stop; set_unit [Service] ExecStart= "ExecStart=/usr/bin/etcd --snapshot-cuont=5"; start'
finding=unknown-flag
by_hand='remove --snapshot-cuont in .*50-lab-fault.conf'
short=yes
