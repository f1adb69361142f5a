# shellcheck shell=bash disable=SC2154  # the other parts have `work`, `members`, `near` and `unpacked`
# Deleted keys of Patroni come back from etcd's own history. Patroni's leader writes `config` and `initialize` again by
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
  undo_among_newer_keys "$standby"
  start_node 2
  await node_is 2 replica
  check_patroni patroni-keys 0
}

has_switchover() { [[ $(patronictl list) == *'Switchover scheduled at'* ]]; }

# Prints the key with its value, revisions and lease, or nothing.
read_patroni_key() { lab etcdctl 1 get "$scope/$1" --write-out=json | jq -c '.kvs[]?'; } # NAME

has_patroni_key() { [[ -n $(read_patroni_key "$1") ]]; } # NAME

undo_one_key() {
  local intact
  intact=$(current_revision)
  lab etcdctl 1 del "$scope/failover" >/dev/null
  ! has_switchover || stop 2 "the switchover has outlived its key."
  repair "restore keys $scope/failover from $intact"
  has_switchover || wrong "the switchover is not scheduled again."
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
