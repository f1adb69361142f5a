# shellcheck shell=bash disable=SC2154  # the other parts have `work`, `members`, `near` and `unpacked`
# Deleted and overwritten keys of Patroni come back from etcd's own history. Patroni's leader writes `config` and `initialize` again by
# itself within one loop. It does not do that for `failover`, so a scheduled switchover is lost with that key.

scope=/service/story

story_patroni_keys() {
  local standby
  # shellcheck disable=SC2034  # story.bash reads it
  keeps_chats=yes
  set_stage --auth
  start_patroni
  standby=$(pgrep --parent $$ --full "$work/patroni/2.yaml")
  patronictl switchover --candidate node2 --scheduled "$(date -ud tomorrow +%FT%T+00:00)" --force >/dev/null
  await has_switchover
  undo_one_key
  undo_overwritten_config
  undo_among_newer_keys "$standby"
  start_node 2
  undo_newer_config
  await node_is 2 replica
  check_patroni patroni-keys 0
}

has_switchover() { [[ $(patronictl list) == *'Switchover scheduled at'* ]]; }

# Prints the key with its value, revisions and lease, or nothing.
read_patroni_key() { lab etcdctl 1 get "$scope/$1" --write-out=json | jq -c '.kvs[]?'; } # NAME

has_patroni_key() { [[ -n $(read_patroni_key "$1") ]]; } # NAME

undo_one_key() {
  lab etcdctl 1 del "$scope/failover" >/dev/null
  ! has_switchover || stop 2 "the switchover has outlived its key."
  read_undo "$scope/failover"
  repair "$undo_command"
  has_switchover || wrong "the switchover is not scheduled again."
}

has_work_mem() { [[ $(sql "$1" 'show work_mem') == "$2" ]]; } # NODE SIZE

# Neither size is PostgreSQL's default.
undo_overwritten_config() {
  local node leader
  leader=$(read_patroni_key leader)
  patronictl edit-config --pg work_mem=7MB --force >/dev/null
  await has_work_mem 1 7MB
  lab etcdctl 1 put "$scope/config" '{"postgresql":{"parameters":{"work_mem":"1MB"}}}' >/dev/null
  for node in 1 2; do await has_work_mem "$node" 1MB; done
  read_undo "$scope/config"
  repair "$undo_command"
  for node in 1 2; do await has_work_mem "$node" 7MB; done
  [[ $(read_patroni_key leader) == "$leader" ]] || wrong "the leader's key has changed."
}

# The standby's key has a lease, and stays away while the standby is down.
undo_among_newer_keys() { # PID-OF-THE-STANDBY
  local intact name
  intact=$(current_revision)
  [[ $(read_patroni_key members/node2 | jq .lease) == [1-9]* ]] || stop 2 "the standby has no key with a lease."
  kill "$1"
  wait "$1" || true
  for name in config initialize failover members/node2; do lab etcdctl 1 del "$scope/$name" >/dev/null; done
  for name in config initialize; do await has_patroni_key "$name"; done
  ! has_switchover || stop 2 "Patroni has scheduled the switchover again by itself."
  patronictl edit-config --set maximum_lag_on_failover=4242 --force >/dev/null
  for name in config initialize leader; do read_patroni_key "$name"; done >"$work/newer"
  repair "restore keys $scope/ from $intact"
  has_switchover || wrong "the switchover is not scheduled again."
  for name in config initialize leader; do read_patroni_key "$name"; done | diff "$work/newer" - || wrong "a key that Patroni wrote has changed."
  expect "$(patronictl show-config)" 'maximum_lag_on_failover: 4242'
  ! has_patroni_key members/node2 || wrong "the key of a member that is down has come back."
  [[ $(read_patroni_key members/node1 | jq .lease) == [1-9]* ]] || wrong "the primary's key has lost its lease."
}

# `config` was deleted, Patroni has filled the gap, and somebody has edited that.
undo_newer_config() {
  patronictl edit-config --pg work_mem=2MB --force >/dev/null
  await has_work_mem 1 2MB
  read_undo "$scope/config only deleted"
  expect "$undo_command" ' including changed$'
  repair "$undo_command"
  await has_work_mem 1 7MB
}
