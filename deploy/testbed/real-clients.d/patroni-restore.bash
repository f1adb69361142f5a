# shellcheck shell=bash disable=SC2154  # the other parts have `work`, `members`, `card`, `answer` and `plan`
# PostgreSQL must do what the bot says of it, in a restore and when the quorum is lost. Four scopes share the cluster:
#   plain    has Patroni's defaults
#   safe     has failsafe_mode
#   paused   follows the card's advice to pause
#   moved    has failsafe_mode, and a switchover after the snapshot

# The next number is the scope's replica.
declare -A first_node=([plain]=1 [safe]=3 [paused]=5 [moved]=7)

# The restores go back to a snapshot, so that they undo what Patroni has written since.
story_patroni_restore() {
  local snapshot
  set_stage
  start_scopes
  request_plan 'save snapshot'
  [[ $card != *Patroni* ]] || wrong "the card of a snapshot speaks of Patroni."
  approve_plan
  expect_done
  snapshot=$(last_requested_snapshot)
  patronictl switchover moved --candidate node8 --force >/dev/null
  await node_is 8 primary
  await node_is 7 replica
  restore_while_serving
  restore_after_lost_quorum
  stop_writing
  [[ ! -s $work/refused.log ]] || wrong "an insert failed in spite of the pause: $(head -n 1 "$work/refused.log")"
  cut -d' ' -f1 "$work/acknowledged" >"$work/owed"
  await has_all_rows 6
  add_row patroni-restore "$(lacking "$work/owed" "$work/rows6")" 0 0
}

# With a password, Patroni's token is useless after a restore, and Patroni does not ask for another.
story_patroni_login() {
  local snapshot
  set_stage --auth
  # The restored cluster must not reach the token's Raft index by chance.
  write_keys 300
  start_patroni
  repair 'save snapshot'
  snapshot=$(last_requested_snapshot)
  patronictl pause --wait >/dev/null
  repair "restore cluster from $snapshot"
  expect "$card" 'restart Patroni after the restore'
  expect "$answer" 'restart Patroni after the restore'
  await has_no_leader
  restart_node 1
  await has_patroni_key leader
  restart_node 2
  check_patroni patroni-login 0
}

has_no_leader() { ! has_patroni_key leader; }

restart_node() { # NODE
  local process
  process=$(pgrep --parent $$ --full "$work/patroni/$1.yaml")
  kill "$process"
  wait "$process" || true
  start_node "$1"
}

start_scopes() {
  local name node
  local -A setting=([safe]='failsafe_mode: true' [moved]='failsafe_mode: "on"')
  unpack_patroni
  for name in "${!first_node[@]}"; do start_node "${first_node[$name]}" "$name" "${setting[$name]:-}"; done
  for name in "${!first_node[@]}"; do
    node=${first_node[$name]}
    await node_is "$node" primary
    sql "$node" 'create table story (number bigint primary key)'
    start_node $((node + 1)) "$name"
  done
  for node in "${first_node[@]}"; do await node_is $((node + 1)) replica; done
  for name in safe moved; do await is_failsafe_ready "$name"; done
  start_writing insert_into_paused
}

is_failsafe_ready() { [[ $(lab etcdctl 1 get "/service/$1/failsafe" --print-value-only | jq length) == 2 ]]; } # SCOPE

insert_into_paused() { sql 5 "insert into story values ($1)"; } # NUMBER

is_read_only() { [[ $(sql "$1" 'select pg_is_in_recovery()' 2>/dev/null) == t ]]; } # NODE

is_writable() { sql "$1" 'delete from story where number < 0' 2>/dev/null; } # NODE

is_plain_writable() { is_writable 1 || is_writable 2; }

is_majority_stopped() {
  local member up=0
  for member in "${members[@]}"; do
    ! curl --silent --max-time 5 --noproxy '*' --output /dev/null "http://$member:2379/version" || up=$((up + 1))
  done
  ((up < 2))
}

expect_forecast() { # TEXT SCOPES-THAT-DEMOTE
  expect "$1" "Patroni.*PostgreSQL \($2\) turns read-only after about 10 to 30 s"
  expect "$1" 'PostgreSQL \(.?moved.? and .?safe.?\) stays writable.*before 4.1.3 may still demote'
}

# Call it as soon as etcd is away. It returns when every primary has had to decide.
watch_outage() {
  local began=$SECONDS
  while is_plain_writable; do
    ((SECONDS - began <= 35)) || wrong "PostgreSQL is still writable, long after the time that the bot gave."
    sleep 0.5
  done
  tell "without failsafe_mode, writes ended after $((SECONDS - began)) s"
  await is_read_only 1
  await is_read_only 2
  while ((SECONDS - began <= patroni_ttl)); do sleep 1; done
}

# Debian's Patroni has the fault of which the card warns. Any other demotion is wrong.
expect_failsafe() { # NODE
  local log=$work/patroni$1.log
  if is_writable "$1"; then
    await grep -q 'because failsafe mode is enabled' "$log"
    tell "with failsafe_mode, node$1 is still writable"
  else
    grep -q 'failed to update leader lock' "$log" || wrong "node$1 is not writable in spite of failsafe_mode."
    tell "node$1 took an error of etcd for the loss of its lock"
  fi
}

# A small restore may be over before Patroni notices, so the run is stopped for a while.
restore_while_serving() {
  local watcher logged
  logged=$(wc -l <"$work/patroni7.log")
  request_plan "restore cluster from $snapshot"
  expect_forecast "$card" '.?paused.? and .?plain.?'
  expect "$card" 'run .?patronictl pause --wait.? first'
  expect "$card" 'can end a pause and cause a failover'
  patronictl pause paused --wait >/dev/null
  (
    await is_majority_stopped
    chat --as alice --no-wait -c "stop $plan" >>"$work/said" 2>&1 </dev/null &
    watch_outage
  ) &
  watcher=$!
  approve_plan
  wait "$watcher"
  expect_failsafe 3
  expect_failsafe 8
  follow_run bob "resume $plan"
  expect_done
  expect "$answer" 'patronictl list'
  await is_plain_writable
  expect_no_return_of_node_7
  await has_pause_ended
}

# Node 8 keeps the role if it has stayed writable. After a demotion, either node may win the election.
expect_no_return_of_node_7() {
  await eval 'is_writable 7 || is_writable 8'
  ! grep -q 'because I had the session lock' <(tail -n "+$logged" "$work/patroni7.log") || wrong "node7 has got its old leader key back."
}

# patronictl can fail in the first seconds of a restored cluster, which still reports the version 3.0.
has_pause_ended() {
  local settings
  settings=$(patronictl show-config paused 2>/dev/null) && [[ $settings == *ttl* && $settings != *pause* ]]
}

restore_after_lost_quorum() {
  await node_is 6 replica
  patronictl pause paused --wait >/dev/null
  say_as bob health
  lab break 2 kill >/dev/null
  lab break 3 kill >/dev/null
  watch_outage
  expect_failsafe 3
  say_as bob diagnose
  expect_forecast "$answer" '.?plain.?'
  expect "$answer" 'PostgreSQL \(.?paused.?\) keeps its primary'
  expect "$answer" 'neither failover nor .?patronictl pause.? works'
  [[ $(patronictl pause plain 2>&1) != *Success* ]] || wrong "a pause has worked without a quorum."
  # Now only the bot's store knows of Patroni.
  lab break 1 kill >/dev/null
  start_bot
  repair "restore cluster from $snapshot"
  expect_forecast "$card" '.?plain.?'
  await is_plain_writable
  await is_writable 3
  sleep "$patroni_ttl"
}
