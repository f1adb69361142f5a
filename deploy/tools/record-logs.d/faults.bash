# shellcheck shell=bash disable=SC2034,SC2154
# Each function provokes one fault, and prints the lines that tell of it. It prints nothing for a release that does
# not have the fault, or does not say what is wrong.

powerless='setpriv --bounding-set=-all --inh-caps=-all'
proxied='env HTTP_PROXY=http://10.0.1.3:3128 HTTPS_PROXY=http://10.0.1.3:3128'
failing_syncs='strace -f --seccomp-bpf -o /dev/null -e trace=fdatasync -e inject=fdatasync'

fault_healthy() {
  start_cluster 2
  write_keys 2
  stop 2
  start 2
  await_line 2 "$serving"
  stop 2
  distinct <2.log
}

fault_rolling_restart() {
  local n
  start_cluster 3
  write_on
  sleep 10
  for n in 1 2 3; do
    stop $n
    sleep $((n == 2 ? 12 : 1))
    start_again $n
    await_line $n "$serving"
    sleep 2
  done
  sleep 10
  whole_logs
}

fault_replacement() {
  local old
  start_cluster 3
  write_on
  old=$(id_of 3)
  sleep 10
  stop 3
  rm -r /srv/3
  start_again 3
  sleep 15
  kill -KILL "${started[3]}" 2>/dev/null || true
  ctl 1 member remove "$old" >/dev/null
  rm -rf /srv/3
  sleep 6
  ctl 1 member add m3 --learner --peer-urls=http://10.0.1.3:2380 >/dev/null
  sleep 10
  start_again 3 --initial-cluster-state=existing
  await_line 3 "$serving"
  until ctl 1 member promote "$(id_of 3)" >/dev/null 2>&1; do sleep 0.5; done
  sleep 10
  whole_logs
}

# Settings
fault_unknown_flag() { start 1 --nmae=a; keep 1 nmae; }
fault_set_twice() { under='env ETCD_NAME=m1' start 1; keep 1 conflicting; }
fault_bad_timeouts() { start 1 --election-timeout=100; keep 1 'at least'; }
fault_bad_flag_value() { start 1 --quota-backend-bytes=8GB; keep 1 '"8GB'; }
fault_bad_variable() { under='env ETCD_QUOTA_BACKEND_BYTES=8GB' start 1; keep 1 '"8GB'; }
fault_stray_word() { start 1 stray; keep 1 "stray[\\\"']* is"; }
fault_flag_without_value() { start 1 --name; keep 1 'needs an'; }
fault_name_in_listen_url() { start 1 --listen-client-urls=http://node1:2379; keep 1 binding; }
fault_name_not_in_cluster() { start 1 --name=other; keep 1 'local name'; }
fault_url_not_in_cluster() { start 1 --initial-cluster=m1=http://10.0.1.1:2390; keep 1 'initial-cluster has'; }
fault_join_with_wrong_list() { start_cluster 1; members=2 start 2 --initial-cluster-state=existing; keep 2 unequal; }
fault_bad_ciphers() {
  start 1 --{listen,advertise}-client-urls=https://10.0.1.1:2379 --cert-file=/srv/tls/good.pem \
    --key-file=/srv/tls/good.key --cipher-suites=TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384
  keep 1 'HTTP/2|^panic: '
}

# Files, ports and disks
fault_tls_without_files() { start 1 --{listen,advertise}-client-urls=https://10.0.1.1:2379; keep 1 'TLS key'; }
fault_peer_tls_without_files() { scheme=https start 1; keep 1 'on TLS'; }
fault_key_not_set() { start_tls 1 good --peer-key-file=; keep 1 KeyFile; }
fault_key_missing() { rm /srv/tls/good.key; start_tls 1 good; keep 1 'good.key: no such'; }
fault_key_denied() { chown nobody /srv/tls/good.key; under=$powerless start_tls 1 good; keep 1 denied; }
fault_key_of_another() { cp /srv/tls/{foreign,good}.key; start_tls 1 good; keep 1 'tls: '; }
fault_key_empty() { : >/srv/tls/good.key; start_tls 1 good; keep 1 'tls: '; }
fault_key_is_certificate() { cp /srv/tls/good.{pem,key}; start_tls 1 good; keep 1 'tls: '; }
fault_port_taken() { start_cluster 1; start 2 --name=m1 --listen-peer-urls=http://10.0.1.1:2380; keep 2 'in use'; }
fault_address_missing() { start 1 --listen-peer-urls=http://10.0.1.9:2380; keep 1 'cannot assign'; }
fault_data_locked() { start_cluster 1; start 2 --data-dir=/srv/1; keep 2 'another (etcd )?process|locked'; }
fault_data_denied() { leave_data; chown -R nobody /srv/1; under=$powerless start 1; keep 1 'denied|error listing'; }
fault_database_denied() { leave_data; chown nobody /srv/1/member/snap/db; under=$powerless start 1; keep 1 denied; }
fault_parent_denied() { chown nobody /srv; under=$powerless start 1; keep 1 denied; }
fault_read_only() { leave_data; mount -o remount,bind,ro /srv; start 1; keep 1 'read-only file'; mount -o remount,bind,rw /srv; }
fault_disk_full() { mkdir /srv/1; mount -t tmpfs -o size=1m,mode=700 none /srv/1; start 1; keep 1 'no space'; umount -l /srv/1; }
fault_disk_failing() { leave_data; under=$failing_syncs:error=EIO start 1; keep 1 'output error'; }
fault_member_and_proxy() { leave_data; mkdir /srv/1/proxy; start 1; keep 1 'and proxy'; }
fault_no_memory() { under='prlimit --as=4000000000' start 1; keep 1 'memory'; }
fault_few_files() {
  [[ $release == 3.[45] ]] || return 0
  local n
  start_cluster 1
  prlimit --pid "${started[1]}" --nofile=20
  for n in {1..20}; do exec {n}<>/dev/tcp/10.0.1.1/2380; done
  keep 1 'open files'
}

# Data
fault_newer_data() {
  [[ $release != 3.7 ]] || return 0
  release=3.$((${release#3.} + 1)) format=json leave_data --snapshot-count=5
  start 1
  keep 1 'lower than|not supported'
}
fault_v2_data() {
  [[ $release == 3.6 ]] || return 0
  release=3.5 start_cluster 1 --enable-v2 --snapshot-count=5
  curl -s --noproxy '*' -o /dev/null -X PUT -d value=1 http://10.0.1.1:2379/v2/keys/old
  write_keys 8
  stop 1
  start 1
  keep 1 'disallowed|v2store'
}
fault_database_header() { leave_data; overwrite /srv/1/member/snap/db 0 8192; start 1; keep 1 'invalid database'; }
fault_database_pages() {
  leave_data
  overwrite /srv/1/member/snap/db 8192 $(($(stat -c %s /srv/1/member/snap/db) - 8192))
  start 1
  keep 1 '^panic: |^[^ 	{]*/bbolt[./]'
}
fault_database_missing() { leave_data --snapshot-count=5; rm /srv/1/member/snap/db; start 1; keep 1 '^panic: '; }
fault_wal_changed() { leave_data; LC_ALL=C sed -i s/value-3/VALUE-3/ /srv/1/member/wal/*.wal; start 1; keep 1 crc; }
fault_wal_overwritten() {
  [[ $release != 3.7 ]] || return 0
  leave_data
  overwrite /srv/1/member/wal/*.wal 0 64
  start 1
  keep 1 'max entry|^panic: '
}
fault_wal_missing() {
  leave_data
  mv /srv/1/member/wal/{*.wal,0000000000000001-0000000000000100.wal}
  start 1
  keep 1 'not found'
}
fault_wiped() { start_cluster 3; stop 2; rm -r /srv/2; start 2; keep 2 'already been bootstrapped'; }
fault_wiped_and_joining() { start_cluster 3; stop_follower; rm -r "/srv/$n"; start "$n" --initial-cluster-state=existing; keep "$n" tocommit; }
fault_removed() { start_cluster 2; sleep 6; ctl 1 member remove "$(id_of 2)" >/dev/null; keep 2 'permanently|must be removed'; }
fault_other_cluster() { members=2; start 1; start 2 --initial-cluster-token=other; keep 2 mismatch; }

stop_follower() { # sets n
  n=2
  ! is_leader 2 || n=3
  stop "$n"
}

is_leader() { [[ $(ctl "$1" endpoint status | cut -d ' ' -f 6) == true, ]]; } # N

# The way to the other members
fault_proxy_forbids() { web_proxy '403 Forbidden'; members=2 under=$proxied start_tls 1 good; keep 1 Forbidden; }
fault_proxy_wants_login() { web_proxy '407 Proxy Authentication Required'; members=2 under=$proxied start_tls 1 good; keep 1 Required; }
fault_proxy_down() { members=2 under=$proxied start_tls 1 good; keep 1 proxyconnect; }
fault_proxy_cannot_connect() { web_proxy '503 Service Unavailable'; members=2 under=$proxied start_tls 1 good; keep 1 Unavailable; }
fault_proxy_forbids_http() { web_proxy '403 Forbidden'; members=2 under=$proxied start 1; keep 1 'permanently|Forbidden'; }
fault_peer_name_unknown() { start 1 --initial-cluster=m1=http://10.0.1.1:2380,m2=http://gone.test:2380; keep 1 'lookup gone'; }
fault_own_name_unknown() { start 1 --initial-cluster=m1=http://gone.test:2380; keep 1 'lookup gone'; }
fault_peer_down() { members=2 start 1; keep 1 'dial tcp'; }
fault_peer_unreachable() { ip address delete 10.0.1.3/32 dev lo; members=3 start 1; keep 1 'dial tcp 10.0.1.3'; }
fault_called_without_tls() { members=2; start_tls 1 good; start 2; keep 1 rejected; }
fault_calls_without_tls() { members=2; start_tls 1 good; start 2; keep 2 'could not connect|unhealthy'; }
fault_calls_with_tls() { members=2; start_tls 1 good; start 2; keep 1 '(could not connect|unhealthy).*(handshake|HTTPS client)'; }
fault_certificate_expired() { members=2; start_tls 1 good; start_tls 2 expired; keep 1 'has expired'; }
fault_certificate_foreign() { members=2; start_tls 1 good; start_tls 2 foreign; keep 1 'rejected.*authority'; }
fault_certificate_stranger() { members=2; start_tls 1 good; start_tls 2 stranger; keep 1 'rejected.*not match'; }
fault_certificate_server_only() { members=2; start_tls 1 good; start_tls 2 server-only; keep 1 'key usage'; }
fault_certificate_refused() { members=2; start_tls 1 good; start_tls 2 server-only; keep 2 '(could not connect|unhealthy).*remote error'; }

fault_peer_stopped() { start_cluster 3; sleep 1; stop 2; keep 1 'became inactive'; }

# Load
fault_slow_disk() { leave_data; under=$failing_syncs:delay_exit=1100000 start 1; keep 1 'slow fdatasync|sync duration'; }
fault_defragmenting() { start_cluster 1; ctl 1 defrag >/dev/null; keep 1 'start.*defragment|defragmenting[^ ]'; }
fault_defragmented() { start_cluster 1; ctl 1 defrag >/dev/null; keep 1 'finished defragment|defragmented'; }
fault_leader_moved() {
  local from=1 to=2
  start_cluster 2
  is_leader 1 || from=2 to=1
  ctl $from move-leader "$(id_of $to)" >/dev/null
  keep $from 'starts to transfer'
  keep $to 'MsgTimeoutNow'
}
fault_leader_paused() {
  local n=1
  start_cluster 2
  is_leader 1 || n=2
  sleep 0.5
  kill -STOP "${started[n]}"
  sleep 0.5
  kill -CONT "${started[n]}"
  keep $n 'heartbeat on time'
}
fault_stream_lost() { start_cluster 2; sleep 1; stop 2; keep 1 'lost .*streaming'; }
fault_slow_read() {
  local limit=--warning-apply-duration
  [[ $release != 3.[45] ]] || limit=--experimental-warning-apply-duration
  start_cluster 1 $limit=1ns --log-level=debug
  write_keys 3
  ctl 1 get --prefix /key/ >/dev/null
  keep 1 'range_response_count:3|response count"? ?[:=] ?3'
}
