# shellcheck shell=bash disable=SC2034,SC2154  # deploy/testbed/upgrade and story.bash share these variables
# The bot of a StatefulSet with TLS and a password is replaced while it holds two pods. It keeps the earlier Roles.

# shellcheck source=deploy/testbed/statefulset.d/stage.bash
source "$root/deploy/testbed/statefulset.d/stage.bash"
# shellcheck source=deploy/testbed/statefulset.d/plans.bash
source "$root/deploy/testbed/statefulset.d/plans.bash"
# shellcheck source=deploy/testbed/statefulset.d/rebuild-plans.bash
source "$root/deploy/testbed/statefulset.d/rebuild-plans.bash"
# shellcheck source=deploy/testbed/upgrade.d/moments.bash
source "$root/deploy/testbed/upgrade.d/moments.bash"

# Most waits ask the bot, which limits how often a person may.
poll_seconds=3
keeps_chats=yes

play_upgrade() {
  local this_program=$program etcd
  dpkg-deb --extract "$earlier" "$work/earlier"
  program=$work/earlier/usr/bin/quorate
  install_for upgrade
  allow_repairs
  # Without etcd's programs, a release up to 0.8.0 opens an incident that would take over the story's own.
  etcd=$("$root/deploy/tools/etcd-binary" etcd "$(sed -n 's/^etcd //p' "$state/up")")
  configure_cluster snapshots "{drill-with: [${etcd%/*}]}"
  start_bot_and_listen
  await has_logged_changes_to 1
  expect_version "$(dpkg-deb --field "$earlier" Version)"
  write_old_moment
  halt_a_recovery
  upgrade_to "$this_program"
  finish_the_recovery
  restore_keys_across_upgrade
  restore_old_moment
  expect "$(record verify)" 'match'
}

record() { "$program" record "$@" --config "$state/quorate.yaml"; }

expect_version() { has_logged "quorate $1 ready, " || wrong "the bot is not version $1."; } # VERSION

# Once the survivor serves, the bot loses the right to add the container in which the next member joins.
halt_a_recovery() {
  lab break etcd-1 wipe >/dev/null
  # This write needs the survivor, which then has all earlier ones too.
  await change_keys put survivor current
  lab break etcd-2 wipe >/dev/null
  await_incident
  await advises 'recover cluster from etcd-0'
  stop_at "$advice" 'Add a learner'
  kubectl get role quorate-repair-etcd -o json | jq '.rules[].resources -= ["pods/ephemeralcontainers"] | del(.rules[] | select(.resources == []))' \
    | kubectl replace -f - >/dev/null
  expect_halt ephemeralcontainers
  tell "the run $plan has halted"
}

# The load compacts every few seconds, which would leave a gap in the log. Other clients write while no bot runs.
upgrade_to() { # PROGRAM
  local last_logged
  lab load stop
  last_logged=$(read_header revision)
  await has_logged_changes_to "$last_logged"
  stop_bot
  write_keys 20 etcd-0
  write_unwatched_moment
  program=$1
  start_bot_and_listen
  expect_version "$(property revision)"
  expect_no_gap_since "$last_logged"
  lab load start >/dev/null
}

finish_the_recovery() {
  local pods
  pods=$(list_pods)
  expect_same_incident
  allow_repairs
  follow_run bob "retry $plan"
  expect_done
  expect_rebuilt
  [[ $(comm -12 <(say "$pods") <(list_pods) | wc -l) == 1 ]] || wrong 'the run has restarted the survivor again.'
  expect_incident_ended_by 'recover cluster (lab )?from etcd-0'
  # The restore will give up most of these writes.
  members_have_writes || wrong 'a member lacks acknowledged writes.'
}
