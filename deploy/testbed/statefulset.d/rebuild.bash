# shellcheck shell=bash disable=SC2154  # deploy/testbed/statefulset has `answer` and `work`
# The stories in which most pods lose their data, and the printed commands rebuild the cluster.

# The first attempt is interrupted when all pods are held.
story_lost_quorum() {
  lab break etcd-1 wipe >/dev/null
  lab break etcd-2 wipe >/dev/null
  await advises_rebuild majority-lost 'recover cluster from'
  paste_lines "$(commands_for majority-lost | cut_before 'cp -a ')"
  diagnose
  ! grep -F 'Delete the pod' <<<"$answer" || wrong 'the diagnosis would release a held pod.'
  await advises_rebuild majority-lost 'recover cluster from'
  paste_lines "$(commands_for majority-lost)"
}

# The empty pods found a new cluster, which takes writes until the restore.
story_restore() {
  local saved pod
  # The printed commands restore a file, and the story ends by accepting the loss of the writes after it.
  configure_cluster snapshots none
  start_bot_and_listen
  installed=''
  saved=$(count_writes)
  run_plan 'save snapshot'
  # A restore that has every write that the bot has seen is no loss.
  write_keys 20
  diagnose
  for pod in etcd-0 etcd-1 etcd-2; do lab break "$pod" wipe >/dev/null; done
  await advises_rebuild revision-went-back 'restore cluster from'
  paste_lines "$(commands_for revision-went-back)"
  expect_loss_after "$saved" 'the snapshot is older'
  write_keys 20
  run_plan 'accept data loss'
}

advises_rebuild() { diagnose && [[ $codes == *"$1"* && $answer == *"$2"* ]]; } # CODE WORDS
