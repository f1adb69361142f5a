# shellcheck shell=bash disable=SC2154  # deploy/testbed/upgrade and story.bash share these variables
# dpkg replaces the package of a bot that repairs hosts. The answers must keep their fields of --json.

# shellcheck source=deploy/testbed/first-run.d/bot-host.bash
source "$root/deploy/testbed/first-run.d/bot-host.bash"

questions=(health diagnose members 'logs 10.0.1.1' snapshots size space certificates version status brief history
  clusters approvers whoami help 'preview replace member 10.0.1.9')
commands=(health diagnose check 'record list')

play_upgrade() {
  "$root/deploy/packaging/package" >/dev/null
  cp "$earlier" "$work/earlier.deb"
  cp "$root/deploy/target/packages/quorate_$(property revision)_$(architecture).deb" "$work/this.deb"
  boot_lab 5 --spare 2 --flavor kubespray --auth --load
  prepare_bot_host earlier.deb this.deb
  install_earlier
  halt_a_replacement
  list_fields >"$work/earlier.fields"
  upgrade
  list_fields >"$work/this.fields"
  compare_fields
  finish_the_replacement
}

install_earlier() {
  on_bot sudo dpkg -i /tmp/earlier.deb >>"$work/said"
  on_bot sudo install --mode=600 /dev/stdin /root/password <"$state/etcd-password"
  on_bot sudo quorate init 10.0.1.1:2379 --user root --password-file /root/password --people alice,bob \
    --trust "$(ssh-keygen -lf "$state/known_hosts" | cut -d' ' -f2 | paste -sd,)" >"$work/init"
  on_bot "$(grep '^  sh .*grant-access' "$work/init")"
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

# The member loses its data, and its unit fails to start until /run/go exists.
halt_a_replacement() {
  local code=0
  lab ssh 2 'sudo mkdir -p /etc/systemd/system/etcd.service.d && sudo tee /etc/systemd/system/etcd.service.d/hold.conf &&
    sudo systemctl daemon-reload' <<<$'[Service]\nExecStartPre=/usr/bin/test -e /run/go' >/dev/null
  lab break 2 wipe
  await_incident
  plan=$(says alice "--no-wait --json -c 'replace member 10.0.1.2 because its disk died'" | jq -rs 'first(.[] | select(.kind == "plan")).plan')
  says bob "-c 'approve $plan'" >"$work/run" 2>&1 || code=$?
  ((code == 4)) || wrong "the run has not halted, but ended with $code: $(<"$work/run")"
}

upgrade() {
  local files
  files=$(on_bot 'sudo find /etc/quorate -type f -exec sha256sum {} + | sort')
  on_bot sudo dpkg -i /tmp/this.deb >>"$work/said"
  await_log 1 "quorate $(property revision) ready, "
  [[ $(on_bot 'sudo find /etc/quorate -type f -exec sha256sum {} + | sort') == "$files" ]] || wrong 'the configuration has changed.'
}

compare_fields() {
  local lost
  lost=$(LC_ALL=C comm -23 "$work/earlier.fields" "$work/this.fields")
  [[ -z $lost ]] || wrong "these fields of --json are gone:"$'\n'"$lost"
  say "all $(wc -l <"$work/earlier.fields") fields of --json are kept"
}

finish_the_replacement() {
  expect_same_incident
  lab ssh 2 sudo touch /run/go
  says bob "-c 'retry $plan'" >"$work/run" 2>&1 || wrong "the run did not end well: $(<"$work/run")"
  expect_incident_ended_by 'replace member 10\.0\.1\.2'
  expect "$(says bob '-c health')" 'main is healthy'
}
