# shellcheck shell=bash disable=SC2034,SC2154  # deploy/testbed/statefulset and story.bash share these variables
# The stories in which the bot recovers or restores the cluster itself, with TLS and with probes that need a quorum.

rebuild_stories=(rebuild-survivor rebuild-latest rebuild-abort rebuild-moment rebuild-large rebuild-lone rebuild-lone-deleted
  rebuild-claims rebuild-claims-bitnami)

# When the step of a restore with these words in its title begins, all pods are held, and none has the new data yet.
all_held='Move the data'

# Two empty pods found a new cluster if they start while the survivor is down. A probe that kills it leaves that to chance,
# so the story keeps it away. The new leader overwrites the survivor once its own log is longer, hence the many writes.
story_rebuild_survivor() {
  local term
  allow_repairs
  save_snapshot
  write_keys 2000
  term=$(read_header raft_term)
  wipe etcd-0 etcd-2
  lab break etcd-1 missing-volume >/dev/null
  kubectl delete pod etcd-0 etcd-2 >/dev/null
  await has_new_writes
  await has_reached_term "$term"
  mv "$(volume_on 2).away" "$(volume_on 2)"
  kubectl delete pod etcd-1 >/dev/null
  await has_found_leader etcd-1
  await advises 'recover cluster from etcd-1'
  expect "$codes" revision-went-back
  rebuild_with_crash "$advice" 'as a one-member cluster'
  expect_old_data_on 1 2 3
}

has_new_writes() { (($(count_writes) > owed + 10)); }

# Otherwise it forces an election. A survivor with a higher term would take the lead, which is another fault.
has_reached_term() { # TERM
  (($(read_header raft_term) >= $1)) || ! kubectl delete pod etcd-0 etcd-2 >/dev/null
}

has_found_leader() { [[ $(kubectl logs "$1" 2>&1) == *'elected leader'* ]]; } # POD

story_rebuild_latest() {
  allow_repairs
  await has_logged_changes_to 1
  write_keys 20
  local logged
  logged=$(count_writes)
  await has_logged_changes_to "$(read_header revision)"
  wipe etcd-0 etcd-1 etcd-2
  await has_new_writes
  owed=$logged
  await advises 'restore cluster from'
  rebuild 'restore cluster from latest'
}

# The restore of a serving cluster is aborted just before its point of no return, and must lose nothing.
story_rebuild_abort() {
  allow_repairs
  save_snapshot
  stop_at 'restore cluster from latest' "$all_held"
  follow_run bob "abort $plan"
  expect "$answer" '^aborted: All changes were undone'
  expect_rebuilt
  ! compgen -G "$(volume_on 1)/data/snapshot.*" || wrong 'the snapshot was left on the volume.'
}

story_rebuild_moment() {
  local moment
  allow_repairs
  await has_logged_changes_to 1
  lab etcdctl etcd-0 put setting right >/dev/null
  owed=$(count_writes) moment=$(read_header revision)
  lab etcdctl etcd-0 put setting wrong >/dev/null
  await has_logged_changes_to "$(read_header revision)"
  rebuild "restore cluster from revision $moment"
  expect "$(lab etcdctl etcd-2 get setting --print-value-only)" '^right$'
  expect_old_data_on 1 2 3
}

rebuild_with_crash() { # WORDS TITLE
  approve_until "$1" "$2" 'stop_bot KILL; give_up_later_writes'
  start_bot_and_listen
  await_at_most "$run_seconds" has_run_ended || true
  expect "$answer" '  done  '
  expect_rebuilt
}

# The bot's heap is smaller than the snapshot.
story_rebuild_large() {
  local key before peak
  allow_repairs
  sed 's/quota-backend-bytes=.*/quota-backend-bytes=2147483648/' "$state/etcd.yaml" \
    | kubectl apply --server-side --field-manager=helm -f - >/dev/null
  kubectl rollout status statefulset etcd --timeout="${run_seconds}s" >/dev/null
  for key in {1..500}; do await put_megabyte "large/$key"; done
  save_snapshot
  before=$(read_peak_memory)
  rebuild "restore cluster from $(last_requested_snapshot)"
  peak=$(read_peak_memory)
  tell "the upload took $(step_milliseconds 'the snapshot to') ms, and the bot's peak memory went from $before to $peak MiB"
  ((peak - before < 150)) || wrong "the bot's memory has grown with the snapshot."
  expect "$(lab etcdctl etcd-2 get large/ --prefix --count-only --consistency=s --write-out=fields)" '"Count" : 500$'
}

# `lab etcdctl` takes longer to start than the write.
put_megabyte() { # KEY
  head -c 1000000 /dev/urandom | env -i "$state/etcd/usr/bin/etcdctl" --endpoints=https://etcd-0.etcd.store.svc.cluster.local:2379 \
    --cacert="$state/ca.pem" --cert="$state/bot.pem" --key="$state/bot.key" put "$1" >/dev/null
}

read_peak_memory() { awk '$1 == "VmHWM:" { print int($2 / 1024) }' "/proc/$bot/status"; }

step_milliseconds() { # TITLE: of a step of the last rebuild
  jq -rs --argjson step "$(find_step "$1")" '[.[] | select(.kind == "step" and .step == $step) | .at] | .[0], .[-1]' "$work/rebuild.json" \
    | date -f - +%s%3N | paste -sd' ' | awk '{ print $2 - $1 }'
}

story_rebuild_lone() {
  allow_repairs
  save_snapshot
  lab break etcd-0 damage-database >/dev/null
  await advises 'restore cluster from'
  rebuild_with_crash "$advice" 'Restore the snapshot'
  expect_old_data_on 1
}

# The volume has no data at this step, and the pod that follows has neither the hold nor the helper.
story_rebuild_lone_deleted() {
  allow_repairs
  save_snapshot
  write_keys 20
  stop_at 'restore cluster from latest' 'Move the data'
  ! compgen -G "$(volume_on 1)/data/member" >/dev/null || wrong 'the run has stopped at another step.'
  kubectl delete pod etcd-0 >/dev/null
  await has_met_lock etcd-0
  follow_run bob "abort $plan"
  expect "$answer" '^aborted: All changes were undone'
  expect_rebuilt
  ! compgen -G "$(volume_on 1)/data/snapshot.*" || wrong 'the snapshot was left on the volume.'
}

has_met_lock() { [[ $(kubectl logs "$1" 2>&1) == *proxy* ]]; } # POD

# Empty pods that start within seconds may just get their data from the survivor, so the first volumes come late. After
# the restore, the empty pods have another cluster id than the survivor, and form a cluster at once.
story_rebuild_claims() {
  allow_repairs
  recover_from_lost_claims late
  await members_have_writes >>"$work/said"
  save_snapshot
  rebuild 'restore cluster from latest'
  recover_from_lost_claims at-once
}

story_rebuild_claims_bitnami() { story_rebuild_claims; }

recover_from_lost_claims() { # late|at-once: when the new claims get their volumes
  local begun
  write_keys 50
  : >"$work/room.json"
  kubectl delete pv disk-4 --ignore-not-found >/dev/null
  owed=$(count_writes) begun=$(milliseconds)
  kubectl delete pvc data-etcd-0 data-etcd-2 --wait=false >/dev/null
  kubectl delete pod etcd-0 etcd-2 --wait=false >/dev/null
  [[ $1 == late ]] || provide_volumes &
  poll_seconds=0.2 await has_told HELD-FOR-REPAIR
  tell "the watch has posted the holds $(($(milliseconds) - begun)) ms after the fault"
  wait $!
  [[ $1 == late ]] || await has_empty_cluster
  diagnose
  expect "$(sed -n 2p <<<"$answer")" 'Run this now'
  paste_lines "$(sed -n '3,/^$/p' <<<"$answer")"
  [[ $1 != late ]] || provide_volumes
  await advises 'recover cluster from etcd-1'
  rebuild "$advice"
}

has_empty_cluster() { [[ $(kubectl logs etcd-0 2>&1) == *'ready to serve client requests'* ]]; }

# The lab has no provisioner, so each new claim gets its old volume, emptied.
provide_volumes() {
  local host
  for host in 1 3; do
    kubectl wait --for='jsonpath={.status.phase}=Released' --timeout="${wait_seconds}s" "pv/disk-$host" >/dev/null
    find "$(volume_on "$host")" -mindepth 1 -delete
  done
  kubectl patch pv disk-1 disk-3 --patch='{"spec": {"claimRef": {"uid": null, "resourceVersion": null}}}' >/dev/null
}

# `owed` counts the acknowledged writes that the next rebuild must keep.
wipe() { # POD...
  local pod
  for pod in "$@"; do lab break "$pod" wipe >/dev/null; done
  owed=$(count_writes)
}

save_snapshot() {
  owed=$(count_writes)
  run_plan 'save snapshot'
}

give_up_later_writes() { expect_loss_after "$owed" 'the source of the rebuild is older'; }

# Sets `advice` to the first command of the diagnosis that rebuilds the cluster.
advises() { # BEGINNING
  diagnose
  advice=$(grep -oE '(recover|restore) cluster from [^`]*' <<<"$answer" | sed -n '1{s/ because .*//; p}')
  [[ $advice == "$1"* ]]
}

# What the clients write while the other pods join must be kept too.
rebuild() { # WORDS
  local set title=$all_held
  [[ $1 == restore* ]] || title='Back up /'
  set=$(kubectl get statefulset etcd -o 'jsonpath={.metadata.generation}')
  approve_until "$1" "$title" give_up_later_writes
  expect_done
  cp "$work/answer.json" "$work/rebuild.json"
  tell "$1 took $(run_milliseconds) ms"
  ! grep -E 'SSH|systemctl|journalctl|mask' <<<"$card$answer" || wrong 'the plan takes a pod for a machine.'
  [[ $(kubectl get statefulset etcd -o 'jsonpath={.metadata.generation}') == "$set" ]] || wrong 'the StatefulSet was changed.'
  expect_rebuilt
}

expect_rebuilt() {
  await is_healthy
  [[ -z $(kubectl get pods -o 'jsonpath={.items[*].spec.ephemeralContainers}') ]] || wrong 'a pod still has a container of the bot.'
  write_keys 5
}

expect_old_data_on() { # HOST...
  local host
  for host in "$@"; do
    compgen -G "$(volume_on "$host")/data/member.quorate-*/snap/db" >/dev/null || wrong "the old data on node$host was not kept."
  done
}

volume_on() { echo "$state/node$1/disk/engine/disks/etcd"; } # HOST

read_header() { await lab etcdctl etcd-0 get setting --write-out=json 2>>"$work/said" | jq ".header.$1"; } # FIELD
