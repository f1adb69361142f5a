# shellcheck shell=bash disable=SC2016,SC2034
about='a client writes with a lease that does not exist, which only the log shows'
# What etcd logs right after its start is routine.
fault='sleep 9; ! ETCDCTL_API=3 etcdctl put --lease=abc lab/leased value'
undo=true
finding='(.* )?recent-warnings'
by_hand='once on 10\.0\.1\.2: failed to apply request'
short=yes
