# shellcheck shell=bash disable=SC2154  # deploy/testbed/statefulset has `answer` and `work`
# The stories in which most pods lose their data, and the printed commands rebuild the cluster.

# The first attempt is interrupted when all pods are held.
story_lost_quorum() {
  lab break etcd-1 wipe >/dev/null
  lab break etcd-2 wipe >/dev/null
  await advises_rebuild majority-lost 'make etcd-0 the only member'
  paste_lines "$(commands_for majority-lost | sed '/cp -a member/,$d'; echo ')')"
  diagnose
  ! grep -F 'Delete the pod' <<<"$answer" || wrong 'the diagnosis would release a held pod.'
  await advises_rebuild majority-lost 'make etcd-0 the only member'
  paste_lines "$(commands_for majority-lost)"
  rejoin_held_pods
}

# The empty pods found a new cluster, which takes writes until the restore.
story_restore() {
  local saved pod
  saved=$(count_writes)
  run_plan 'save snapshot'
  for pod in etcd-0 etcd-1 etcd-2; do lab break "$pod" wipe >/dev/null; done
  await advises_rebuild revision-went-back 'restore the snapshot in etcd-0'
  paste_lines "$(commands_for revision-went-back)"
  # The writers have no token, because the empty cluster asked for none.
  lab load stop
  expect_loss_after "$saved" 'the snapshot is older'
  lab load start >/dev/null
  write_keys 20
  run_plan 'accept data loss'
  rejoin_held_pods
}

advises_rebuild() { diagnose && [[ $codes == *"$1"* && $answer == *"$2"* ]]; } # CODE WORDS

rejoin_held_pods() {
  local pod
  for pod in etcd-1 etcd-2; do
    await advises_rebuild pod-repair-unfinished "make $pod a new member"
    paste_lines "$(commands_for pod-repair-unfinished)"
  done
}
