# shellcheck shell=bash disable=SC2154  # the other parts have `work` and `members`
# The stories. Each breaks a cluster under a client that writes, lets Quorate repair it, and checks the client.

for_kubernetes=(--etcd 3.6.17)

replace_wiped() { # HOST
  lab break "$1" wipe >/dev/null
  repair "replace member $1"
}

story_kube_replace() {
  set_stage "${for_kubernetes[@]}"
  start_apiserver
  replace_wiped 10.0.1.2
  check_kubernetes kube-replace 0
}

story_kube_recover() {
  local host
  set_stage "${for_kubernetes[@]}"
  start_apiserver
  lab break 10.0.1.2 kill >/dev/null
  # From here on every write needs 10.0.1.1, so the survivor holds all that was ever acknowledged.
  await_writes 5
  lab break 10.0.1.3 kill >/dev/null
  for host in 10.0.1.2 10.0.1.3; do lab ssh "$host" sudo find /var/lib/etcd -mindepth 1 -delete; done
  repair 'recover cluster from 10.0.1.1'
  check_kubernetes kube-recover 0
}

# The second restore must not hand out the revisions of the first again.
story_kube_restore() {
  local saved snapshot from round
  set_stage "${for_kubernetes[@]}"
  start_apiserver
  saved=$(acknowledged)
  repair 'save snapshot'
  snapshot=$(last_requested_snapshot)
  for round in first second; do
    await_writes 50
    from=$(acknowledged)
    lab break all kill >/dev/null
    repair_from_snapshot "$saved" "$snapshot"
    check_kubernetes "kube-restore, $round" "$from"
    [[ $round == second ]] || start_writing create_config_map
  done
}

# The card gives up what was written after the snapshot. Nothing is acknowledged while all members are down.
repair_from_snapshot() { # WRITES-BEFORE-THE-SNAPSHOT SNAPSHOT
  tail -n +$(($1 + 1)) "$work/acknowledged" | cut -d' ' -f1 >"$work/given-up"
  repair "restore cluster from $2"
  expect "$card" 'Kubernetes.*Running pods go on.*restart kube-apiserver'
  expect "$answer" 'Restart kube-apiserver'
}

# With the suite's own etcd, which is as old as its Patroni.
story_patroni_replace() {
  local member
  set_stage --auth
  start_patroni
  member=$(eventually member_of_primary) || stop 2 "the primary has no connection to etcd."
  replace_wiped "$member"
  expect "$card" 'Patroni.*No failover is expected'
  check_patroni patroni-replace 0
}

story_busy_replace() {
  set_stage "${for_kubernetes[@]}" --tls --auth --load
  start_apiserver
  replace_wiped 10.0.1.2
  check_kubernetes busy-replace 0
}

# One client lives through all three acts, and is checked after each.
care_under() { # NAME WRITE CHECK COMPACT
  local from
  defragment "$4"
  "$3" "$1, defragment cluster" 0
  from=$(($(acknowledged) + 1))
  start_writing "$2"
  free_space
  "$3" "$1, free space" "$from"
  from=$(($(acknowledged) + 1))
  start_writing "$2"
  upgrade
  "$3" "$1, restart members" "$from"
}

# kube-apiserver compacts by itself.
story_kube_care() {
  set_stage_for_care
  start_apiserver
  care_under kube-care create_config_map check_kubernetes true
}

# Without authentication: with it, the new etcd needs Patroni 4.1.1, as the card says.
story_patroni_care() {
  set_stage_for_care
  start_patroni
  care_under patroni-care insert check_patroni compact
}
