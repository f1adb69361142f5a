# shellcheck shell=bash disable=SC2034,SC2154  # deploy/testbed/statefulset and story.bash share these variables
# The stories in which a change by somebody else has put the data at risk, and only the bot's advice is followed.

advice_stories=(advice-scaled-up advice-scaled-up-alive advice-scaled-up-known advice-moved-pod advice-moved-claim
  advice-old-volumes advice-stuck-policy advice-broken-policy)

# Prints the commands of each piece of work by hand for a finding of the last diagnosis. Of a question, it takes the yes.
all_commands_for() { # CODE
  jq -rs --arg code "$1" 'first(.[].findings[]? | select(.code == $code)).cures[] | .yes[]? // .
    | select(.kind == "by-hand").lines[]' "$work/diagnosis.json"
}

has_opening_holds() { diagnose && [[ $answer == *'Run this now'* ]]; }

paste_opening_holds() {
  expect "$(sed -n 2,3p <<<"$answer")" 'Run this now'
  paste_lines "$(sed -n '/Run this now/,/^$/{/^  /p}' <<<"$answer")"
}

# As Mayastor's chart does for `replicaCount: 3`. The new pods found an empty cluster.
scale_lone_member_up() {
  local members
  members=$(printf 'etcd-%s=http://etcd-%s.etcd.store.svc.cluster.local:2380\n' 0 0 1 1 2 2 | paste -sd,)
  kubectl patch statefulset etcd --patch="spec: {replicas: 3, template: {spec: {containers: [{name: etcd, env: [
    {name: ETCD_INITIAL_CLUSTER_STATE, value: new}, {name: ETCD_INITIAL_CLUSTER, value: '$members'}]}]}}}" >/dev/null
}

has_given_up() { [[ $(kubectl logs "$1" 2>&1) == *'member not found'* ]]; } # POD

has_ready_line() { [[ $(kubectl logs "$1" 2>&1) == *'ready to serve client requests'* ]]; } # POD

# Follows HOLD, SCALE_BACK.
story_advice_scaled_up() {
  allow_repairs
  check_setup
  expect "$checked" 'Do not raise the number of replicas'
  scale_lone_member_up
  await has_given_up etcd-0
  await finds_among pods-not-members
  paste_lines "$(all_commands_for pods-not-members)"
  await finds ''
}

# The rollout does not reach the old pod, so two clusters serve. With the policy OrderedReady, two held pods block each other.
# Follows HOLD, SCALE_BACK.
story_advice_scaled_up_alive() {
  local blocks
  allow_repairs
  make_ordered
  set_partition 1
  # With a probe, the second new pod would wait for the first, which has no quorum.
  kubectl patch statefulset etcd --patch='spec: {template: {spec: {containers: [{name: etcd, readinessProbe: null}]}}}' >/dev/null
  scale_lone_member_up
  await has_ready_line etcd-2
  await finds_among pods-not-members
  expect "$answer" 'member list'
  blocks=$(all_commands_for pods-not-members)
  paste_lines "$(sed '/^echo Done )/q' <<<"$blocks")"
  kubectl wait --for=condition=Ready=false --timeout="${wait_seconds}s" pod/etcd-1 pod/etcd-2 >/dev/null
  paste_lines "$(sed '1,/^echo Done )/d' <<<"$blocks")"
  [[ $(kubectl get pods --output=name) == pod/etcd-0 ]] || wrong "the added pods are still there: $(kubectl get pods)"
  await finds ''
}

# The bot has been told of the new pods, so it sees that only new claims serve.
story_advice_scaled_up_known() {
  allow_repairs
  diagnose
  scale_lone_member_up
  await has_given_up etcd-0
  configure_bot_with_role
  allow_repairs
  start_bot_and_listen
  owed=$(count_writes) replicas=3
  await advises 'recover cluster from etcd-0'
  paste_opening_holds
  rebuild "$advice"
}

# Follows PIN_POD.
story_advice_moved_pod() {
  allow_repairs
  drain_and_return 'ie the pod to'
  await finds ''
}

# The claim moves with the pod, but its volume is a folder that every node has.
# Follows PIN_POD.
story_advice_moved_claim() {
  allow_repairs
  untie_volume disk-1
  chown 1001 "$(volume_on 2)" "$(volume_on 3)" "$(volume_on 4)" # fsGroup does not apply to a hostPath
  diagnose
  drain_and_return 'ie the volume to'
  await finds ''
}

# The lone pod starts empty on another node. The first advice must name the node that it has left.
drain_and_return() { # WORDS-BEFORE-THE-NODE
  local node
  save_snapshot
  write_keys 100
  node=$(kubectl get pod etcd-0 -o 'jsonpath={.spec.nodeName}')
  lab load stop >/dev/null
  kubectl cordon "$node" >/dev/null
  kubectl delete pod etcd-0 >/dev/null
  await has_ready_line etcd-0
  kubectl uncordon "$node" >/dev/null
  await finds_among revision-went-back
  expect "$(grep -oE -m 1 "$1 node[0-9]" <<<"$answer")" "$node"
  paste_lines "$(all_commands_for revision-went-back)"
}

# Follows HOLD, REBIND_VOLUME.
story_advice_old_volumes() {
  allow_repairs
  save_snapshot
  write_keys 100
  lab load stop >/dev/null
  kubectl delete pvc data-etcd-0 --wait=false >/dev/null
  kubectl delete pod etcd-0 >/dev/null
  await has_ready_line etcd-0
  await finds_among revision-went-back
  paste_opening_holds
  paste_lines "$(sed '1,/echo Done )/d' <<<"$answer" | sed -n '/( set -eo/,/echo Done )/p')"
  await finds ''
}

# Follows UNDO_ROLLOUT, MAKE_PARALLEL.
story_advice_stuck_policy() {
  allow_repairs
  make_ordered
  lab break etcd-2 stuck-rollout >/dev/null
  await finds pod-rollout-stuck
  follow_check await_rollout
}

# The rollout waits for a pod that it has not broken, so the undo must restart no pod.
# Follows UNDO_ROLLOUT, MAKE_PARALLEL.
story_advice_broken_policy() {
  local before
  allow_repairs
  make_ordered
  break_for_plan etcd-0 damage-database database-damaged
  before=$(list_pods | cut -d' ' -f1)
  kubectl rollout restart statefulset etcd >/dev/null
  follow_check true
  [[ $(list_pods | cut -d' ' -f1) == "$before" ]] || wrong 'the advice has restarted a pod.'
  replace etcd-0
  set_partition 0
  await_rollout
}

make_ordered() {
  kubectl get statefulset etcd -o json \
    | jq 'del(.status, .metadata.uid, .metadata.resourceVersion) | .spec.podManagementPolicy = "OrderedReady"' >"$work/ordered.json"
  kubectl delete statefulset etcd --cascade=orphan >/dev/null
  kubectl create -f "$work/ordered.json" >/dev/null
  await_rollout
}

# Pastes what `quorate check` prints, until it has no more to ask.
follow_check() { # COMMAND that waits after each paste
  for _ in 1 2 3; do
    check_setup
    grep -q 'would not work' <<<"$checked" || return 0
    paste_lines "$(sed -n 's/^      *//p' <<<"$checked")"
    "$1"
  done
  wrong "check still finds obstacles:"$'\n'"$checked"
}
