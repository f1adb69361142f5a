# shellcheck shell=bash disable=SC2154  # the other parts have `work`, `state`, `members` and `near`
# Two Patroni nodes with PostgreSQL on the lab's etcd. They log in if it has a password. All timeouts are Patroni's defaults.

# The life of the leader's key. A primary that cannot renew it has stepped down by then.
patroni_ttl=30

unpack_patroni() {
  local package
  unpacked=$work/packages
  for package in "$patroni_packages"/*.deb; do dpkg-deb --extract "$package" "$unpacked"; done
  postgres_bin=$(echo "$unpacked"/usr/lib/postgresql/*/bin)
  libraries=$unpacked/usr/lib/$(uname -m)-linux-gnu
  install -d -m 700 -o nobody "$work/patroni"
}

start_patroni() {
  unpack_patroni
  start_node 1
  primary=$!
  eventually node_is 1 primary || stop 2 "Patroni has no primary: $(tail -n 3 "$work/patroni1.log")"
  sql 1 'create table story (number bigint primary key)'
  start_node 2
  eventually node_is 2 replica || stop 2 "Patroni has no replica: $(tail -n 3 "$work/patroni2.log")"
  started=$(sql 1 'select pg_postmaster_start_time()')
  start_writing insert
}

start_node() { # NODE [SCOPE [SETTING]]
  local folder=$work/patroni hosts login=''
  [[ ! -e $state/etcd-password ]] || login=", username: root, password: \"$(<"$state/etcd-password")\""
  hosts=$(printf '%s:2379,' "${members[@]}")
  cat >"$folder/$1.yaml" <<END
scope: ${2:-story}
name: node$1
restapi: {listen: "$near:$((8010 + $1))", connect_address: "$near:$((8010 + $1))"}
etcd3: {hosts: "${hosts%,}"$login}
bootstrap:
  dcs: {ttl: $patroni_ttl, loop_wait: 10, retry_timeout: 10${3:+, $3}}
  initdb: [no-sync]
  pg_hba: ["host all all $near/32 trust", "host replication all $near/32 trust"]
postgresql:
  listen: $near:$((5440 + $1))
  connect_address: $near:$((5440 + $1))
  data_dir: $folder/data$1
  bin_dir: $postgres_bin
  pgpass: $folder/pgpass$1
  basebackup: {checkpoint: fast}
  authentication: {superuser: {username: postgres}, replication: {username: replicator}}
  parameters: {unix_socket_directories: $folder}
END
  chown nobody "$folder/$1.yaml"
  setpriv --reuid=nobody --regid=nogroup --clear-groups env --ignore-environment --chdir="$folder" PATH=/usr/bin:/bin HOME="$folder" \
    LD_LIBRARY_PATH="$libraries" PYTHONPATH="$unpacked/usr/lib/python3/dist-packages" \
    /usr/bin/python3 "$unpacked/usr/bin/patroni" "$folder/$1.yaml" >"$work/patroni$1.log" 2>&1 </dev/null &
}

patronictl() {
  PYTHONPATH="$unpacked/usr/lib/python3/dist-packages" LD_LIBRARY_PATH=$libraries no_proxy='*' \
    /usr/bin/python3 "$unpacked/usr/bin/patronictl" --config-file "$work/patroni/1.yaml" "$@"
}

node_is() { curl --silent --fail --max-time 2 --noproxy '*' --output /dev/null "http://$near:$((8010 + $1))/$2"; } # NODE ROLE

sql() { # NODE STATEMENT
  LD_LIBRARY_PATH=$libraries PGCONNECT_TIMEOUT=5 PGOPTIONS='-c statement_timeout=10s' \
    "$postgres_bin/psql" --no-psqlrc --quiet --no-align --tuples-only --host="$near" --port="$((5440 + $1))" --username=postgres --command="$2"
}

insert() { sql 1 "insert into story values ($1)"; } # NUMBER

member_of_primary() { ss -Htnp state established 'dport = :2379' | grep -F "pid=$primary," | grep -oPm1 '10\.0\.1\.[1-3](?=:2379)'; }

has_all_rows() { sql "$1" 'select number from story' >"$work/rows$1" && (($(lacking "$work/owed" "$work/rows$1") == 0)); } # NODE

check_patroni() { # STORY FROM-LINE
  local node member leader
  tell "watching Patroni for $patroni_ttl s"
  sleep "$patroni_ttl"
  stop_writing
  ! grep -im1 demot "$work/patroni1.log" || wrong "the primary was demoted."
  { node_is 1 primary && node_is 2 replica; } || wrong "the nodes do not have their roles any more."
  [[ $(sql 1 'select pg_postmaster_start_time()') == "$started" ]] || wrong "the primary was restarted."
  [[ ! -s $work/refused.log ]] || wrong "an insert failed: $(head -n 1 "$work/refused.log")"
  cut -d' ' -f1 "$work/acknowledged" >"$work/owed"
  for node in 1 2; do eventually has_all_rows "$node" || wrong "node$node lacks $(lacking "$work/owed" "$work/rows$node") acknowledged inserts."; done
  for member in "${members[@]}"; do
    leader=$(range_on "$member" '{key: "/service/story/leader"}' | jq -r '.kvs[]?.value | @base64d') || true
    [[ $leader == node1 ]] || wrong "$member has '$leader' as Patroni's leader, not node1."
  done
  add_row "$1" "$(lacking "$work/owed" "$work/rows1")" 0 "$2"
}
