# shellcheck shell=bash disable=SC2016,SC2034
about='a client compacts a revision that does not exist, which only the log shows'
# What etcd logs right after its start is routine.
fault='sleep 9; ! ETCDCTL_API=3 etcdctl compaction 999999'
undo=true
finding='(.* )?recent-warnings'
by_hand='3 times on 10\.0\.1\.1, .*failed to apply request.*future revision'
short=yes
