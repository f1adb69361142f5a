# shellcheck shell=bash disable=SC2034,SC2154  # deploy/testbed/first-run and story.bash share these variables
# The first night of a team of two. They set the bot up as docs/start/install.md says, edit no file, and repair from the
# chat only, while clients write. Hosts 1 to 3 have etcd, host 4 is new, and the bot runs on host 5.

channel=${QUORATE_SAID:-$root/deploy/target/two-people.txt}

play_two_people() {
  # Most waits ask the bot, which limits how often a person may.
  poll_seconds=3
  boot_lab 5 --spare 2 --flavor kubespray --load
  prepare_bot_host first.deb
  remove_etcd_programs 5
  put_orders 1 20
  set_up_by_the_manual
  read_the_channel
  replace_a_member
  move_a_member
  recover_the_cluster
  restore_a_moment
  judge_the_channel
  tell "two people have repaired all of it from the chat; the channel is in $channel"
}

# ---- The setup

set_up_by_the_manual() {
  tell 'the setup'
  operator_types 'sudo apt install --yes /tmp/first.deb'
  operator_types 'sudo quorate init --no-ssh 10.0.1.1:2379 --people alice,bob'
  operator_types 'sudo systemctl enable --now quorate'
  operator_types 'sudo usermod -aG quorate alice && sudo usermod -aG quorate bob'
  await_log 1 ' ready, '
  operator_types "sudo quorate init --add-ssh --edit --trust $(fingerprints_of 10.0.1.{1,2,3})"
  operator_types 'sh /etc/quorate/grant-access.sh'
  reload_bot
  operator_types 'sudo -u quorate quorate check'
  await has_logged_all_changes
  [[ -z $(list_incidents) ]] || wrong "a healthy cluster has an incident: $(list_incidents)"
}

# Sets `printed`.
operator_types() { # COMMAND, on the bot's host
  local status=0
  note "\$ $1"
  printed=$(on_bot "$1" 2>&1 </dev/null) || status=$?
  say "$printed" >>"$work/said"
  ((status == 0)) || wrong "\`$1\` has ended with $status:"$'\n'"$printed"
}

fingerprints_of() { # ADDRESS...
  local address
  for address; do grep "^$address " "$state/known_hosts"; done | ssh-keygen -lf - | cut -d' ' -f2 | paste -sd,
}

reload_bot() {
  local starts
  starts=$(count_in_log ' ready, ')
  operator_types 'sudo systemctl reload quorate'
  await_log "$((starts + 1))" ' ready, '
}

count_in_log() { on_bot sudo journalctl -u quorate | grep -c -- "$1" || true; } # WORDS

# bob keeps the chat open. A chat ends with its input, so that stays open.
read_the_channel() {
  mkfifo "$work/keyboard"
  chat --as bob <>"$work/keyboard" >"$channel" 2>&1 &
  tell "the channel is written to $channel"
  await hears_the_room
}

hears_the_room() { say_as alice health && grep -q 'is healthy' "$channel"; }

has_advised() { grep -qx " *$1" "$channel"; } # COMMAND

# ---- The night

replace_a_member() {
  tell '10.0.1.2 loses its disk'
  lab break 2 wipe >/dev/null
  await has_advised 'replace member 10.0.1.2'
  run_plan 'replace member 10.0.1.2 because its disk died'
  expect_whole 1 2 3
}

# The refusal names the command that prepares the host, and that command names the grant's.
move_a_member() {
  local request='move member 10.0.1.3 to 10.0.1.4 because its rack is retired' command
  tell '10.0.1.3 moves to a new host'
  say_as alice "$request"
  ! read_card || wrong "there is a plan for a host that the bot does not know: $answer"
  expect "$answer" 'quorate init .*--add-host 10\.0\.1\.4'
  operator_types "sudo quorate init --add-host 10.0.1.4 --trust $(fingerprints_of 10.0.1.4)"
  command=$(grep -m 1 '^ *sh .*grant-access' <<<"$printed") || wrong "\`init --add-host\` names no grant: $printed"
  operator_types "$command"
  reload_bot
  run_plan "$request"
  expect_whole 1 2 4
  [[ $(answer_to diagnose) != *'add member'* ]] || wrong "the bot misses the member that it has moved: $(answer_to diagnose)"
}

# The survivor is the one member that the configuration's `endpoints` do not name.
recover_the_cluster() {
  tell '10.0.1.1 and 10.0.1.2 lose their disks'
  # The others may acknowledge a write before the survivor has it.
  check_writes
  lab break 1 lose-disk >/dev/null
  lab break 2 lose-disk >/dev/null
  lab load start >/dev/null
  await has_advised 'recover cluster from 10.0.1.4'
  request_plan 'recover cluster from 10.0.1.4 because two disks died'
  say_as bob "approve $plan" --no-wait
  jq -es 'all(.counted != true)' "$work/answer.json" >/dev/null || wrong "an approval counts without the cluster's name: $answer"
  approve_disaster
  expect_whole 1 2 4
}

restore_a_moment() {
  local snapshots intact moment
  tell 'a client deletes the orders, which no snapshot has in full'
  await has_logged_all_changes
  snapshots=$(count_in_log ' saved ')
  put_orders 21 40
  intact=$(count_writes)
  # The change log dates a change by its arrival.
  sleep 2
  moment=$(date -u '+%F %T UTC')
  sleep 2
  (($(count_in_log ' saved ') == snapshots)) || wrong 'the bot has taken a snapshot meanwhile, so the moment would not need the change log.'
  lab etcdctl 1 del --prefix orders/ >/dev/null
  lab etcdctl 1 put orders/late wrong >/dev/null
  await has_logged_all_changes
  request_plan "restore cluster from $moment because the orders were deleted"
  approve_disaster
  expect_loss_after "$intact" 'the restore goes back to a moment'
  write_keys 5
  expect_whole 1 2 4
}

approve_disaster() {
  [[ $(jq -r .risk "$work/card.json") == disaster ]] || wrong "the plan is no disaster plan: $card"
  follow_run bob "approve $plan on main"
  expect_done
}

has_logged_all_changes() {
  local revision
  revision=$(lab etcdctl 1 get none --write-out=json | jq .header.revision)
  await_at_most 10 has_logged_changes_to "$revision"
}

# ---- The data

# Adds them to $work/orders, as etcdctl prints them.
put_orders() { # FIRST LAST
  local number
  for number in $(seq -f %02g "$1" "$2"); do
    lab etcdctl 1 put "orders/$number" "paid $number" >/dev/null
    printf '%s\n' "orders/$number" "paid $number" >>"$work/orders"
  done
}

# These hosts are the members, each has the orders and every acknowledged write, and the bot has closed its incidents.
expect_whole() { # HOST...
  local host found
  expect "$(lab etcdctl "$1" member list | grep -oE '[0-9]:2380' | cut -d: -f1 | sort | paste -sd' ')" "^$*\$"
  for host; do
    lab etcdctl "$host" get --prefix orders/ | diff "$work/orders" - || wrong "10.0.1.$host has other orders than were written."
  done
  found=$(members_have_writes) || wrong "the check of acknowledged writes failed:"$'\n'"$found"
  eventually has_no_open_incident || wrong "an incident stays open on a healthy cluster: $(list_incidents)"
  expect "$(answer_to health)" '3 of 3 members are up'
}

# ---- The channel

list_incidents() { on_bot sudo quorate record list --json | jq -c 'select(.kind == "incident") | {state, cause}'; }

has_no_open_incident() { list_incidents | jq -es 'all(.state == "over")' >/dev/null; }

# No backup has failed in this night, so no finding about the backups belongs into an incident.
judge_the_channel() {
  ! list_incidents | grep -iE 'snapshot|change log' || wrong "the bot's housekeeping was the cause of an incident."
  ! grep -E 'need.? attention|another is still open' "$channel" || wrong "the bot's housekeeping was an incident."
  (($(grep -c 'This is about my own machine' "$channel") <= 1)) || wrong 'the missing replay test was said again.'
  grep -q 'restore cluster from' "$channel" || wrong "$channel ends before the night does."
  # etcdctl's flag has the same name.
  ! grep -E '(^|[^-])\bendpoints\b' "$channel" || wrong "somebody was told to edit \`endpoints\`."
}
