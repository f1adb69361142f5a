# shellcheck shell=bash
# A three-host lab with a large database, and a bot for it. Sourced after rounds.bash.

version=3.6.17
victim=10.0.1.2
survivors=(10.0.1.1 10.0.1.3)

begin_large() { # MEGABYTES
  prepare_large "$1"
  fill_cluster "$1"
  start_bot
}

prepare_large() { # MEGABYTES [CHOICES of the lab]
  begin_benchmark 3 --etcd "$version" --disk "$(($1 * 2 / 1000 + 4))G" "${@:2}"
  programs=$(dirname "$("$root/deploy/tools/etcd-binary" etcd "$version")")
  (cd "$root/deploy/bench/large.d/load" && go build -buildvcs=false -o "$work/load") || stop 2 "Go could not build deploy/bench/large.d/load, see above."
}

ctl() { "$programs/etcdctl" --command-timeout=30m --endpoints "http://$1:2379" "${@:2}"; } # HOST ARGUMENT...

initial_cluster() { echo node{1=http://10.0.1.1,2=http://10.0.1.2,3=http://10.0.1.3}:2380 | tr ' ' ,; }

fill_cluster() { # MEGABYTES
  make_database "$1"
  restore_cluster
  rm "$work/large.db"
}

make_database() { # MEGABYTES
  ctl 10.0.1.1 snapshot save "$work/large.db" >/dev/null 2>&1
  # Without its checksum a snapshot is a plain database.
  truncate --size=-32 "$work/large.db"
  "$work/load" fill "$work/large.db" "$1"
}

# shellcheck disable=SC2120 # only some benchmarks pass flags
restore_cluster() { # FLAG... of etcdutl
  local host
  check_writes
  expect_loss_after 0 'the large database replaces all data'
  lab break all kill >/dev/null
  for host in 1 2 3; do restore_member "$host" "$@"; done
  sync
  for host in 1 2 3; do on "10.0.1.$host" sudo systemctl start --no-block etcd2; done
  for host in 1 2 3; do patiently is_healthy "10.0.1.$host"; done
  write_keys 20
}

restore_member() { # NUMBER [FLAG...]
  local tree=$state/node$1/root
  rm -r "$tree/var/lib/etcd2/member"
  "$programs/etcdutl" snapshot restore "$work/large.db" --skip-hash-check --data-dir "$tree/var/lib/etcd2" --name "node$1" \
    --initial-cluster "$(initial_cluster)" --initial-advertise-peer-urls "http://10.0.1.$1:2380" "${@:2}" >"$work/printed" 2>&1 \
    || stop 1 "etcdutl could not restore: $(tail -n 1 "$work/printed")"
  printf '[Service]\nEnvironment=ETCD_QUOTA_BACKEND_BYTES=%d\n' $((16 << 30)) >"$tree/etc/systemd/system/etcd2.service.d/30-quota.conf"
  on "10.0.1.$1" 'sudo chown -R etcd: /var/lib/etcd2 && sudo systemctl daemon-reload'
}

# Each round starts from the same state: 10.0.1.3 leads, no snapshot fills the disk, and no writes are pending.
lose_victim() {
  local host
  lab break "$victim" wipe >/dev/null
  find "$state" -path "$state/node*" -prune -o -path '*/snapshots/*' -type f -exec rm {} +
  rm -f "$work/backup.db"
  sync
  for host in "${survivors[@]}"; do patiently is_healthy "$host"; done
  patiently ctl 10.0.1.1:2379,http://10.0.1.3 move-leader "$(member_id 10.0.1.3)"
  # etcd refuses changes for 5 s after a voter has connected.
  sleep 6
}

member_id() { ctl 10.0.1.1 member list | grep -F "//$1:2380" | cut -d, -f1; } # HOST

same_data() {
  local revision host
  revision=$(ctl 10.0.1.1 get load -w json | jq .header.revision)
  for host in 10.0.1.{1,2,3}; do
    patiently ctl "$host" endpoint hashkv --rev "$revision" -w json
    jq '.[].HashKV.hash' "$work/printed"
  done >"$work/hashes"
  [[ $(uniq -c "$work/hashes") =~ ^\ *3\ [0-9]+$ ]] || stop 1 "the members hold different data: $(xargs <"$work/hashes")"
}

by_quorate() {
  run_plan "replace member $victim"
  run_milliseconds
}
