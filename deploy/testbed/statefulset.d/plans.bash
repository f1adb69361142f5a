# shellcheck shell=bash disable=SC2034,SC2154  # deploy/testbed/statefulset and story.bash share these variables
# The stories in which the bot has the Role for repairs, and changes the pods itself.

plan_stories=(plan-wiped plan-damaged plan-removed plan-restart plan-crash plan-abort plan-evicted plan-template
  plan-second-death plan-empty-voter plan-learner plan-reboot plan-refusals plan-speed plan-lost-node)

story_plan_wiped() {
  break_for_plan etcd-1 wipe data-wiped
  expect "$answer" 'replace member etcd-1'
  replace etcd-1
  jq -es 'any(.kind == "journal")' "$work/answer.json" >/dev/null || wrong "the pod's log was not in the thread."
}

story_plan_damaged() {
  break_for_plan etcd-2 damage-database database-damaged
  replace etcd-2
  expect "$answer" 'The old data of etcd-2.* is kept'
  compgen -G "$state/node*/disk/engine/disks/etcd/data/member.quorate-*/wal/*.wal" >/dev/null \
    || wrong 'the old data was not kept.'
}

story_plan_removed() {
  break_for_plan etcd-0 remove-member data-of-removed-member
  replace etcd-0
}

story_plan_restart() {
  allow_repairs
  run_on_one_pod 'restart member etcd-1'
  local before
  before=$(list_pods)
  run_plan 'restart members'
  tell "restart members took $(run_milliseconds) ms"
  has_restarted_all "$before" || wrong 'a pod was not restarted.'
}

# Once while the pod is being held, and once while it is being deleted.
story_plan_crash() {
  local title
  for title in 'hold the pod' 'Delete the pod'; do
    break_for_plan etcd-1 wipe data-wiped
    approve_until 'replace member etcd-1' "$title" 'stop_bot KILL'
    start_bot
    await has_run_ended
    expect "$answer" '  done  '
    await is_healthy
  done
}

story_plan_abort() {
  break_for_plan etcd-1 wipe data-wiped
  stop_at 'replace member etcd-1' 'as a new member'
  follow_run bob "abort $plan"
  expect "$answer" 'etcd-1 is no longer a member. To bring it back, ask .replace member'
  await finds pod-repair-unfinished
  replace etcd-1
}

story_plan_evicted() {
  break_for_plan etcd-1 wipe data-wiped
  stop_at 'replace member etcd-1' 'Add a learner'
  kubectl create --raw /api/v1/namespaces/store/pods/etcd-1/eviction -f - >/dev/null \
    <<<'{"apiVersion": "policy/v1", "kind": "Eviction", "metadata": {"name": "etcd-1"}}'
  expect_halt 'was deleted or evicted'
  follow_run bob "abort $plan"
  await finds data-of-removed-member
  replace etcd-1
}

# Kubernetes deletes etcd-2 at once, so the quorum is gone until that is back.
story_plan_template() {
  break_for_plan etcd-0 wipe data-wiped
  stop_at 'replace member etcd-0' 'Move the data'
  kubectl rollout restart statefulset etcd >/dev/null
  await is_updated_and_ready etcd-2
  expect_halt 'another template'
  follow_run bob "abort $plan"
  await can_replace_or_pauses etcd-0
  replace etcd-0
  kubectl patch statefulset etcd -p '{"spec":{"updateStrategy":{"rollingUpdate":{"partition":0}}}}' >/dev/null
  kubectl rollout status statefulset etcd --timeout="${wait_seconds}s" >/dev/null
}

# The run waits for the quorum, and goes on when that is back.
story_plan_second_death() {
  break_for_plan etcd-1 wipe data-wiped
  stop_at 'replace member etcd-1' 'Add a learner'
  lab break etcd-2 missing-volume >/dev/null
  (sleep 20; lab heal etcd-2 >/dev/null) &
  follow_run bob "resume $plan"
  expect "$(<"$work/answer.json")" 'waiting up to .* for the quorum'
  expect_done
}

# etcd-1 lacks the writes since its hold. Of the two that have them, one goes down, and the other forgets.
story_plan_empty_voter() {
  allow_repairs
  stop_at 'restart member etcd-1' 'hold the pod'
  write_keys 5 etcd-0
  lab break etcd-2 missing-volume >/dev/null
  lab break etcd-0 wipe >/dev/null
  await finds_among pod-started-empty
  expect_halt 'The volume of etcd-0 is empty'
  follow_run bob "abort $plan"
  await finds_among pod-started-empty
  expect "$answer" 'Hold etcd-0 down'
  paste_lines "$(commands_for pod-started-empty)"
  await finds_among data-wiped
  lab heal etcd-2 >/dev/null &
  kubectl delete pod etcd-1 >/dev/null
  wait $!
  await finds data-wiped
  replace etcd-0
}

# The rollback cannot remove the learner without a quorum.
story_plan_learner() {
  break_for_plan etcd-1 wipe data-wiped
  stop_at 'replace member etcd-1' 'Add a learner'
  lab break etcd-2 missing-volume >/dev/null
  follow_run bob "abort $plan"
  follow_run bob "abort $plan"
  lab heal etcd-2 >/dev/null
  run_plan 'remove member etcd-1'
  replace etcd-1
}

# The run waits for the node, and gives up when that is back without the helper.
story_plan_reboot() {
  break_for_plan etcd-1 wipe data-wiped
  stop_at 'replace member etcd-1' 'Remove member'
  lab break etcd-1 power-off >/dev/null
  (sleep 60; lab break etcd-1 reboot >/dev/null) &
  expect_halt 'My helper container in etcd-1 has ended'
  expect "$(<"$work/answer.json")" 'waiting up to .* for etcd-1'
  follow_run bob "abort $plan"
  await finds pod-repair-unfinished
  replace etcd-1
}

story_plan_refusals() {
  break_for_plan etcd-1 wipe data-wiped
  kubectl patch service etcd -p '{"spec":{"publishNotReadyAddresses":false}}' >/dev/null
  await is_refused 'replace member etcd-1' 'no DNS name for a pod that is not ready'
  kubectl patch service etcd -p '{"spec":{"publishNotReadyAddresses":true}}' >/dev/null
  kubectl apply -f "$root/deploy/testbed/statefulset.d/image-policy.yaml" >/dev/null
  await is_refused 'replace member etcd-1' 'only images of etcd are allowed'
  kubectl delete -f "$root/deploy/testbed/statefulset.d/image-policy.yaml" >/dev/null
  kubectl get role quorate-repair-etcd -o json | jq 'del(.rules[] | select(.resources == ["pods/exec"]))' | kubectl replace -f - >/dev/null
  await is_refused 'replace member etcd-1' 'pods/exec'
  [[ -z $(kubectl get pod etcd-1 -o 'jsonpath={.spec.ephemeralContainers}') ]] || wrong 'a pod was changed before an approval.'
  allow_repairs
  replace etcd-1
}

# It uses up the spare volume.
story_plan_lost_node() {
  local volume
  volume=$(kubectl get pvc data-etcd-1 -o 'jsonpath={.spec.volumeName}')
  break_for_plan etcd-1 power-off pod-node-lost
  kubectl patch pv "$volume" -p '{"spec":{"persistentVolumeReclaimPolicy":"Delete"}}' >/dev/null
  is_refused 'replace member etcd-1' "kubectl patch pv $volume" || wrong "the volume would have been deleted: $answer"
  kubectl patch pv "$volume" -p '{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}' >/dev/null
  replace etcd-1
  expect "$answer" "stays on the volume $volume"
  [[ $(kubectl get pv "$volume" -o 'jsonpath={.status.phase}') == Released ]] || wrong 'the old volume was not kept.'
}

finds_among() { diagnose && [[ " $codes " == *" $1 "* ]]; } # CODE

allow_repairs() { kubectl apply -f "$work/init/quorate-repair-role.yaml" >/dev/null; }

break_for_plan() { # POD FAULT CODE
  allow_repairs
  lab break "$1" "$2" >/dev/null
  await finds "$3"
}

replace() { run_on_one_pod "replace member $1"; } # POD

# Neither another pod nor the StatefulSet may be touched.
run_on_one_pod() { # WORDS
  local pods set
  pods=$(list_pods) set=$(kubectl get statefulset etcd -o 'jsonpath={.metadata.generation}')
  run_plan "$1"
  tell "$1 took $(run_milliseconds) ms"
  ! grep -E 'SSH|systemctl|journalctl|mask' <<<"$card$answer" || wrong 'the plan takes a pod for a machine.'
  [[ $(comm -12 <(say "$pods") <(list_pods) | wc -l) == 2 ]] || wrong 'the plan has restarted another pod.'
  [[ $(kubectl get statefulset etcd -o 'jsonpath={.metadata.generation}') == "$set" ]] || wrong 'the StatefulSet was changed.'
}

# Follows the run, and runs COMMAND when the step with these words in its title begins.
approve_until() { # WORDS TITLE COMMAND
  request_plan "$1"
  due_step=$(find_step "$2")
  due_command=$3
  on_line=run_if_due approve_plan
  [[ -z $due_command ]] || wrong "the run never came to step $due_step: $answer"
}

find_step() { # TITLE: prints the number of the first such step on the last card
  jq -er --arg title "$1" 'first(.steps[] | select(.title | contains($title))).number' "$work/card.json" || wrong "no step has \`$1\` in its title: $card"
}

run_if_due() { # LINE
  if [[ -n $due_command && $1 == *'"kind":"step"'* && $1 =~ \"step\":([0-9]+) ]] && ((BASH_REMATCH[1] >= due_step)); then
    eval "$due_command"
    due_command=''
  fi
}

# The asker's client is already open, so it is quick enough to stop the run after that step.
stop_at() { # WORDS TITLE
  approve_until "$1" "$2" 'say "stop $plan" >&"${typing[alice]}"'
  [[ $ended == stopped ]] || wrong "the run is $ended, and not stopped: $answer"
  close_chats
}

expect_halt() { # WORDS
  follow_run bob "resume $plan"
  [[ $ended == needs-person ]] || wrong "the run is $ended, and has not halted: $answer"
  expect "$answer" "$1"
}

has_run_ended() {
  say_as bob "status $plan"
  [[ $answer != *'  running  '* ]]
}

is_refused() { # WORDS REASON
  say_as alice "$1 because of a test"
  if read_card; then say_as bob "deny $plan because of a test" && return 1; fi
  [[ $answer == *"$2"* ]]
}

is_updated_and_ready() { # POD
  local revision
  revision=$(kubectl get statefulset etcd -o 'jsonpath={.status.updateRevision}')
  [[ $(kubectl get pod "$1" -o 'jsonpath={.metadata.labels.controller-revision-hash} {.status.containerStatuses[0].ready}' 2>&1) == "$revision true" ]]
}

# Pauses a pending rollout with the command that the refusal prints.
can_replace_or_pauses() { # POD
  is_refused "replace member $1" '' || return 0
  [[ $answer != *'rollout of the StatefulSet is pending'* ]] || paste_lines "$(sed -n '/( set -eo/,/echo Done )/p' <<<"$answer")"
  return 1
}
