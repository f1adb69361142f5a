# shellcheck shell=bash disable=SC2034,SC2154  # deploy/testbed/upgrade and story.bash share these variables
# dpkg replaces the package of a bot that repairs hosts: during a waiting `revert keys`, twice during a stopped
# `restore keys`, and then during a halted recovery and its incident. The answers must keep their fields of --json.

# shellcheck source=deploy/testbed/first-run.d/bot-host.bash
source "$root/deploy/testbed/first-run.d/bot-host.bash"
# shellcheck source=deploy/testbed/deleted-keys.d/keys.bash
source "$root/deploy/testbed/deleted-keys.d/keys.bash"

questions=(health diagnose members 'logs 10.0.1.1' snapshots size space certificates version status brief history
  clusters approvers whoami help 'preview replace member 10.0.1.9')
commands=(health diagnose check 'record list')

play_upgrade() {
  "$root/deploy/packaging/package" >/dev/null
  cp "$earlier" "$work/earlier.deb"
  cp "$root/deploy/target/packages/quorate_$(property revision)_$(architecture).deb" "$work/this.deb"
  programs=$("$root/deploy/tools/etcd-binary" etcdctl) || stop 2 "run 'deploy/tools/etcd-binary etcdctl' once outside the lab apart."
  programs=${programs%/*}
  boot_lab 5 --spare 2 --flavor kubespray --auth --load
  # The host keeps etcd's programs. Without them, a release up to 0.8.0 opens an incident that would take over the story's own.
  prepare_bot_host earlier.deb this.deb
  install_earlier

  request_a_revert
  upgrade
  approve_the_revert

  go_back
  stop_a_restore /aborted/
  upgrade
  abort_after_changes
  tell "the run is aborted, and has left the $(wc -l <"$work/changed") keys that a client wrote"

  go_back
  stop_a_restore /resumed/
  upgrade
  resume_the_restore

  go_back
  listen_to_room earlier
  halt_a_recovery
  list_fields >"$work/earlier.fields"
  upgrade
  listen_to_room this
  list_fields >"$work/this.fields"
  compare_fields
  finish_the_recovery
}

install_earlier() {
  on_bot sudo dpkg -i /tmp/earlier.deb >>"$work/said"
  on_bot sudo install --mode=600 /dev/stdin /root/password <"$state/etcd-password"
  on_bot sudo quorate init 10.0.1.1:2379 --name lab --user root --password-file /root/password --people alice,bob,carol \
    --trust "$(ssh-keygen -lf "$state/known_hosts" | cut -d' ' -f2 | paste -sd,)" >"$work/init"
  on_bot "$(grep '^  sh .*grant-access' "$work/init")"
  on_bot sudo tar -cf /tmp/store.tar -C /var/lib/quorate .
  on_bot "$(grep '^  sudo systemctl' "$work/init")"
  await_log 1 ' ready, '
}

# Prints each path in the answers, with the question, the kind of its line and the type of its value.
list_fields() {
  local words commands_job
  for words in "${commands[@]}"; do
    { on_bot "sudo quorate $words --json" || true; } | print_paths "quorate $words"
  done >"$work/command-fields" &
  commands_job=$!
  for words in "${questions[@]}"; do
    # The bot limits how often a person may ask.
    sleep 2 &
    { says bob "--json -c '$words'" || true; } | print_paths "$words"
    wait $!
  done >"$work/question-fields"
  wait "$commands_job"
  LC_ALL=C sort -u "$work"/{command,question}-fields
}

print_paths() { # LABEL
  jq -r --arg asked "$1" '. as $line | paths(. != null) as $path
    | "\($asked): \($line.kind) \($path | map(strings) | join(".")) \($line | getpath($path) | type)"'
}

record() { on_bot sudo quorate record "$@"; }

upgrade() {
  local files
  files=$(on_bot 'sudo find /etc/quorate -type f -exec sha256sum {} + | sort')
  on_bot sudo dpkg -i /tmp/this.deb >>"$work/said"
  await is_ready "$(property revision)"
  [[ $(on_bot 'sudo find /etc/quorate -type f -exec sha256sum {} + | sort') == "$files" ]] || wrong 'the configuration has changed.'
}

is_ready() { # VERSION
  # shellcheck disable=SC2016  # for the host's shell
  [[ $(on_bot 'sudo journalctl _SYSTEMD_INVOCATION_ID=$(systemctl show --value -p InvocationID quorate)') == *"quorate $1 ready, "* ]]
}

compare_fields() {
  local lost
  lost=$(LC_ALL=C comm -23 "$work/earlier.fields" "$work/this.fields")
  [[ -z $lost ]] || wrong "these fields of --json are gone:"$'\n'"$lost"
  say "all $(wc -l <"$work/earlier.fields") fields of --json are kept"
}

# The earlier release cannot read what this one has stored, so it gets its own folder back.
go_back() {
  on_bot 'sudo systemctl stop quorate && sudo find /var/lib/quorate -mindepth 1 -delete && sudo tar -xf /tmp/store.tar -C /var/lib/quorate &&
    sudo dpkg -i /tmp/earlier.deb && sudo systemctl restart quorate' >>"$work/said" 2>&1
  await is_ready "$(dpkg-deb --field "$earlier" Version)"
}

# ---- A waiting `revert keys`

put_key() { ctl put "$prefix$1" "$2" >/dev/null; } # NAME VALUE

delete_key() { ctl del "$prefix$1" >/dev/null; } # NAME

print_object() { printf '{"apiVersion":"v1","kind":"%s","metadata":{"uid":"%s"},"spec":{%s}}' "$@"; } # KIND UID SPEC

# The earlier values come from a snapshot, because the load compacts every few seconds.
request_a_revert() {
  local key claim=persistentvolumeclaims/shop/data
  prefix=/reverted/
  for key in deleted late overwritten untouched; do put_key "$key" right; done
  put_key "$claim" "$(print_object PersistentVolumeClaim old '"volumeName":"old"')"
  put_key persistentvolumes/old "$(print_object PersistentVolume disk \
    '"claimRef":{"namespace":"shop","name":"data","uid":"old"},"persistentVolumeReclaimPolicy":"Delete"')"
  put_key secrets/shop/login "$(print_object Secret old '')"
  run_plan 'save snapshot'

  for key in deleted "$claim" persistentvolumes/old secrets/shop/login; do delete_key "$key"; done
  for key in created late overwritten; do put_key "$key" wrong; done
  put_key "$claim" "$(print_object PersistentVolumeClaim new '"volumeName":"new"')"
  ctl put /reverted-not kept >/dev/null
  request_plan "revert keys $prefix from latest"
  put_key late newer
  # The card of 0.7.0 counts the claim and its volume, so only the run can leave them out.
  [[ $(dpkg-deb --field "$earlier" Version) != 0.7.0 ]] || expect "$card" 'Revert 7 keys'
  list_keys >"$work/unreverted"
}

# The earlier claim would cost the live one its volume, and Kubernetes would erase a volume without its claim.
approve_the_revert() {
  expect_keys <"$work/unreverted"
  approve_plan
  expect_done
  expect_keys <<KEYS
${prefix}deleted right 1
${prefix}late newer 3
${prefix}overwritten right 3
${prefix}persistentvolumeclaims/shop/data $(print_object PersistentVolumeClaim new '"volumeName":"new"') 1
${prefix}secrets/shop/login $(print_object Secret old '') 1
${prefix}untouched right 1
KEYS
  expect "$(ctl get /reverted-not --print-value-only)" '^kept$'
  expect "$answer" 'I reverted 4 keys\. I left 1 key alone'
  expect "$card$answer" 'created again.*PersistentVolumeClaim \(1\)'
  expect "$card$answer" 'erase their disks.*PersistentVolume \(1\)'
  expect "$(record verify)" 'match'
  tell "the plan $plan has reverted 4 keys, and left alone a newer value, a claim and a volume"
}

# ---- A stopped `restore keys`

# Carol's client is already open when the keys begin to return, so her `stop` is on its way at once.
stop_a_restore() { # PREFIX
  local stopper
  prefix=$1
  fill_keys "$many"
  run_plan 'save snapshot'
  ctl del --prefix "$prefix" >/dev/null
  request_plan "restore keys $prefix from latest"
  { poll_seconds=0 await has_key "${prefix}003000" && say "stop $plan"; } | says carol '--no-wait -c -' >>"$work/said" 2>&1 &
  stopper=$!
  approve_plan
  wait "$stopper" || true
  [[ $ended == stopped ]] || wrong "the run is ${ended:-not running}, and not stopped: $answer"
}

has_key() { [[ -n $(ctl get "$1") ]]; } # KEY

# A key that a client deletes after its return must not be written again.
resume_the_restore() {
  delete_keys_that_are_back
  follow_run bob "resume $plan"
  expect_done
  grep -vFf "$work/chosen" "$work/original" >"$work/restored"
  expect_keys <"$work/restored"
  expect "$(record verify)" 'match'
  tell "the run is done, and $(wc -l <"$work/restored") keys are back"
}

# ---- A halted recovery

# Two members lose their data, and the unit of the first to rejoin fails to start until /run/go exists.
halt_a_recovery() {
  lab ssh 2 'sudo mkdir -p /etc/systemd/system/etcd.service.d && sudo tee /etc/systemd/system/etcd.service.d/hold.conf &&
    sudo systemctl daemon-reload' <<<$'[Service]\nExecStartPre=/usr/bin/test -e /run/go' >/dev/null
  lab break 2 lose-disk
  # This write needs the survivor, which then has all earlier ones too.
  lab put survivor current >/dev/null
  lab break 3 lose-disk
  await_incident
  await find_alarm earlier >/dev/null
  # Without this, a slow machine would get a reminder, which looks like a second alarm.
  say_as bob ack
  request_plan 'recover cluster from 10.0.1.1 because two disks died'
  approve_plan
  [[ $ended == needs-person ]] || wrong "the run is ${ended:-not running}, and has not halted: $answer"
  expect "$(ctl member list)" 'unstarted.*10\.0\.1\.2'
  tell "the run $plan has halted while 10.0.1.2 joins"
}

finish_the_recovery() {
  expect_same_incident
  lab ssh 2 sudo touch /run/go
  follow_run bob "retry $plan"
  expect_done
  expect_incident_ended_by 'recover cluster (lab )?from 10\.0\.1\.1'
  expect_all_clear_without_alarm
  expect "$(says bob '-c health')" 'lab is healthy: 3 of 3'
  expect_keys <"$work/restored"
}

# ---- The incident in the chat

# Writes the room's lines to $work/RELEASE.room, from the start of the bot that runs now to its end.
listen_to_room() { # RELEASE: earlier or this
  # shellcheck disable=SC2016  # for Perl
  local listener='$| = 1; $room = IO::Socket::UNIX->new(shift) or die $!; print $room "{}\n"; print while <$room>'
  on_bot "sudo perl -MIO::Socket::UNIX -e '$listener' /run/quorate/chat.sock" >"$work/$1.room" </dev/null &
}

# Leaves out a gap in the change log, which the load can cause on a busy machine. The last line may be half written.
list_turns() { # RELEASE STATE
  jq -cR --arg state "$2" 'fromjson? | select(.kind == "incident" and .state == $state and (.text | test("change log .* gap") | not))' "$work/$1.room"
}

find_alarm() { list_turns "$1" begun | jq -r .incident | tail -n 1 | grep .; } # RELEASE

# Succeeds if this release has continued the earlier one's last alarm in that way.
has_turn() { list_turns this "$1" | jq -es --arg alarm "$(find_alarm earlier)" 'any(.incident == $alarm)' >/dev/null; } # STATE

expect_all_clear_without_alarm() {
  await has_turn over
  ! find_alarm this >/dev/null || wrong "the upgrade has raised a second alarm: $(list_turns this begun)"
  expect "$(list_turns this over | jq -r .text)" 'lab is healthy'
  tell "the chat got an all-clear for the earlier release's alarm, and no second alarm"
}
