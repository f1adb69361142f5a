# shellcheck shell=bash disable=SC2034  # the stories read what these functions set
# What every story on hosts is made of: the lab, the bot, the chat, waiting, and the ending. See docs/development/lab.md.

# shellcheck source=deploy/tools/prepare.bash
source "$(dirname "${BASH_SOURCE[0]}")/../tools/prepare.bash"

# A story may change these after it has sourced this file.
program=${QUORATE_PROGRAM:-$root/deploy/quorate}
state=${QUORATE_LAB_STATE:-/var/lib/quorate-lab}
socket=$state/chat.sock
poll_seconds=0.5
run_seconds=$((300 + wait_seconds))
# Keeps one chat client for each person, because starting one takes longer than most answers.
keeps_chats=no
# A function that gets each line of an answer as it arrives.
on_line=true
# Starts the bot through deploy/testbed/as-shipped. Only a benchmark, which states its own conditions, says no.
is_as_shipped=yes

bot='' is_booted=no chat_clients=()
declare -A typing=() hearing=()

# ---- The beginning and the ending

prepare_machine() {
  can_lab || stop 2 "the lab needs root on Debian or Ubuntu."
  command -v jq >/dev/null || install_missing jq || stop 2 "jq is needed: install it and call me again."
  need_tools
  [[ $program != "$root/deploy/quorate" ]] || build
}

# Sets `work`, the folder for the story's files. From here on the script cannot succeed without the check of writes.
# shellcheck disable=SC2120  # most stories pass nothing
begin_story() { # [FOLDER]
  work=${1:-$(mktemp -d "/tmp/quorate-$(basename "$0").XXXXXX")}
  trap end_story EXIT
  trap 'exit 130' INT TERM
}

# A story defines it again to end what only it knows of, such as a mount.
clean_up() { :; }

end_story() {
  local status=$?
  trap - ERR
  set +e
  # A subshell, so that a missing write ends only the check.
  ((status != 0)) || [[ $is_booted == no ]] || (check_writes) || status=1
  clean_up
  stop_bot
  # shellcheck disable=SC2046  # the story's servers and clients, some of which it may have paused
  { kill $(jobs -p); kill -CONT $(jobs -p); } 2>/dev/null
  close_connections
  [[ $is_booted == no ]] || lab down >/dev/null
  if ((status == 0)); then
    rm -rf "$work"
  elif [[ -d $work ]]; then
    find "$work" -xdev -type f -size +50M -delete
    say "What was said, and the logs, are in $work." >&2
  fi
  exit "$status"
}

wrong() { stop 1 "WRONG: $1"; } # WHY

expect() { grep -qE -- "$2" <<<"$1" || wrong "expected /$2/ in:"$'\n'"$1"; } # TEXT PATTERN

tell() { printf '%s  %s\n' "$(date +%T)" "$*"; }

# Adds to the transcript.
note() { printf '\n-- %s, %s\n' "$(date +%T)" "$*" >>"$work/said"; }

# Exits with the usage unless each argument is in `all_stories`.
need_known_stories() { # USAGE STORY...
  local story
  for story in "${@:2}"; do
    [[ " ${all_stories[*]:?} " == *" $story "* && $story != *' '* ]] || stop 2 "usage: $1; the stories are ${all_stories[*]}"
  done
}

# ---- Waiting

milliseconds() { echo $((${EPOCHREALTIME/[.,]/} / 1000)); }

await() { eventually "$@" || wrong "waited $wait_seconds s in vain: $*"; } # COMMAND...: for what must happen

eventually() { await_at_most "$wait_seconds" "$@"; } # COMMAND...: only fails at the deadline, and the story goes on

await_at_most() { # SECONDS COMMAND...: for what may never happen
  local deadline=$((SECONDS + $1))
  until "${@:2}"; do
    ((SECONDS < deadline)) || return 1
    sleep "$poll_seconds"
  done
}

# ---- The lab

lab() { "$root/deploy/lab" "$@"; }

# Boots new hosts, and writes some keys through each member. With --load, clients go on writing.
boot_lab() { # CHOICE... of `deploy/lab up`
  end_lab
  note "deploy/lab up $*"
  is_booted=yes may_end_down=''
  lab up "$@" >>"$work/said" 2>&1 || stop $? "the lab did not come up: $(tail -n 3 "$work/said")"
  write_keys 20
}

# Also takes down a lab that somebody else has left.
end_lab() {
  [[ $is_booted == no ]] || check_writes
  stop_bot
  close_connections
  lab down >/dev/null
  is_booted=no
}

on() { # HOST COMMAND...: over a connection that stays open
  command ssh -qo ControlPath="$work/%h" -o ControlMaster=auto -o ControlPersist=600 -i "$state/id_ed25519" \
    -o UserKnownHostsFile="$state/known_hosts" "core@$1" "${@:2}"
}

# Every host of the lab has them, but a bot's machine has none.
remove_etcd_programs() { lab ssh "$1" 'sudo rm -f /usr/bin/etcd* /usr/local/bin/etcd* && ! command -v etcd etcdctl etcdutl'; } # HOST

# Each has a socket in $work, named after its host.
close_connections() {
  local connection
  for connection in "$work"/10.*; do
    [[ ! -S $connection ]] || command ssh -qo ControlPath="$connection" -O exit "${connection##*/}" 2>/dev/null || true
  done
}

# ---- Acknowledged writes. The lab logs each as KEY REVISION HOST, and `deploy/lab load check` looks for them.

write_keys() { lab load burst "$@"; } # COUNT [HOST]

count_writes() { wc -l <"$state/acknowledged"; }

give_up_keys() { cat >>"$state/given-up"; } # the keys on stdin

# States a loss by design: that of all writes so far but the first COUNT. Later writes must be kept again.
expect_loss_after() { # COUNT WHY
  tail -n "+$(($1 + 1))" "$state/acknowledged" | cut -d' ' -f1 | give_up_keys
  say "the writes after the first $1 of $(count_writes) may be lost: $2" >&2
}

# States that members of this lab may be down at the end. At least one must still answer.
expect_members_down() { may_end_down=yes; }

# Fails unless each member has every write that was acknowledged and not given up. Prints a line for each member.
members_have_writes() { lab load check ${may_end_down:+--skip-down} 2>&1; }

check_writes() {
  local found
  lab load stop
  found=$(members_have_writes) || wrong "the check of acknowledged writes failed:"$'\n'"$found"
  say "$found" >&2
}

# ---- The bot

# Sets `bot`. The log of this start is $work/bot.log.
# shellcheck disable=SC2120  # most stories pass nothing
start_bot() { # [serve --config FILE | ARGUMENT... of quorate]; by default it serves the lab
  local launcher=() is_new=no
  (($# > 0)) || set -- serve --config "$state/quorate.yaml"
  if [[ $1 == serve && $is_as_shipped == yes ]]; then
    launcher=("$root/deploy/testbed/as-shipped" "$3")
    [[ $3 != "$state"/* ]] || grep -q '^defaults:' "$3" || is_new=yes
  fi
  stop_bot
  [[ ! -e $work/bot.log ]] || cat "$work/bot.log" >>"$work/earlier-bots.log"
  : >"$work/bot.log"
  "${launcher[@]}" "$program" "$@" >>"$work/bot.log" 2>&1 &
  bot=$!
  poll_seconds=0.1 eventually is_ready_or_gone && has_logged ' ready, ' \
    || stop 1 "the bot has ended, or did not get ready within $wait_seconds s; the end of its log:"$'\n'"$(tail -n 20 "$work/bot.log")"
  # A fault would race with the lab's first snapshot, which a user's bot has taken long before.
  [[ $is_new == no ]] || ! takes_snapshots "$3" || poll_seconds=0.1 await has_logged ' saved .*\.db'
}

takes_snapshots() { grep -q ' snapshots: {' "$1" && ! grep -q ' snapshots: none' "$1"; } # CONFIGURATION

# Sets a key of the lab's cluster for the next start of the bot. A section is merged over what `quorate init` writes, and
# `none` removes it. Say in a comment why the story needs more or less than a user has.
configure_cluster() { sed -i "/^    $1:/d; /^    rooms:/a\\    $1: $2" "$state/quorate.yaml"; } # KEY VALUE

# Prints the name of the last snapshot that a person has asked for. `latest` would include the changes since.
last_requested_snapshot() {
  find "$(sed -n 's|^store: sqlite:\(.*\)/.*|\1|p' "$state/quorate.yaml")/snapshots/lab" -maxdepth 1 -name 'lab-[0-9]*.db' -printf '%f\n' \
    | sort | tail -n 1
}

is_ready_or_gone() { has_logged ' ready, ' || ! kill -0 "$bot" 2>/dev/null; }

has_logged() { grep -qE -- "$1" "$work/bot.log"; } # PATTERN

# shellcheck disable=SC2120
stop_bot() { # [SIGNAL]
  close_chats
  [[ -z $bot ]] || { kill -s "${1:-TERM}" "$bot" && wait "$bot"; } 2>/dev/null || true
  bot=''
}

# ---- The chat. alice requests plans and waits for no approval; the others wait for the end of a run.

# The client itself, for its plain text and its exit code.
chat() { "$program" chat --socket "$socket" --room ops "$@"; } # ARGUMENT...

# Writes the answer's lines to $work/answer.json. Sets `answer` to its text.
say_as() { # PERSON WORDS [FLAG... of the client]
  local line flags=(--as "$1" --json --timeout "$run_seconds")
  [[ $1 != alice ]] || flags=(--as "$1" --json --no-wait --timeout "$wait_seconds")
  note "$1: $2"
  if [[ $keeps_chats == yes && $# == 2 ]]; then
    [[ -n ${typing[$1]:-} ]] || open_chat "$1" "${flags[@]}"
    printf '%s\n' "$2" >&"${typing[$1]}"
    read_answer <&"${hearing[$1]}"
  else
    read_answer < <(chat "${flags[@]}" "${@:3}" -c "$2" 2>>"$work/said" </dev/null || true)
  fi
  answer=$(jq -r 'select(.kind != "journal" and .kind != "card") | .text' "$work/answer.json")
  say "$answer" >>"$work/said"
}

# A client that stays open ends each answer with an empty line.
read_answer() {
  local line
  : >"$work/answer.json"
  while IFS= read -rt "$((run_seconds + wait_seconds))" line && [[ -n $line ]]; do
    printf '%s\n' "$line" >>"$work/answer.json"
    "$on_line" "$line" </dev/null
  done
}

open_chat() { # PERSON FLAG...
  local open
  mkfifo "$work/heard"
  exec {open}> >(exec "$program" chat --socket "$socket" --room ops "${@:2}" -c - >"$work/heard" 2>>"$work/said")
  typing[$1]=$open
  chat_clients+=($!)
  exec {open}<"$work/heard"
  hearing[$1]=$open
  rm "$work/heard"
}

close_chats() {
  local open
  for open in "${typing[@]}" "${hearing[@]}"; do exec {open}>&-; done
  ((${#chat_clients[@]} == 0)) || kill "${chat_clients[@]}" 2>/dev/null || true
  typing=() hearing=() chat_clients=()
}

# Writes all that is said in the room to $work/room.json.
start_bot_and_listen() {
  start_bot
  perl -MIO::Socket::UNIX -e '$| = 1; $room = IO::Socket::UNIX->new(shift) or die $!; print $room shift, "\n"; print while <$room>' \
    "$socket" '{"room": "ops", "as": "carol"}' >>"$work/room.json" &
}

# The last line may be half written.
incidents() { jq -rR 'fromjson? | select(.kind == "incident") | .text' "$work/room.json"; }

has_told() { [[ $(incidents) == *"$1"* ]]; } # WORDS

answer_to() { say_as bob "$@" && say "$answer"; } # WORDS [FLAG...]: prints the text

has_logged_changes_to() { # REVISION
  say_as bob snapshots
  [[ $answer =~ to\ now\ \(revisions\ [0-9]+\ to\ ([0-9]+) ]] && ((BASH_REMATCH[1] >= $1))
}

# Sets `undo_command` to the first command that `changes` prints.
read_undo() { # WORDS after `changes`
  local command=$'revert keys [^`\n]+'
  say_as bob "changes $1"
  [[ $answer =~ $command ]] || wrong "\`changes $1\` names no command: $answer"
  undo_command=${BASH_REMATCH[0]}
}

expect_refusal() { # WORDS CODE
  say_as bob "$1"
  jq -es --arg code "$2" 'any(.kind == "refusal" and .code == $code)' "$work/answer.json" >/dev/null \
    || wrong "expected the refusal $2 for \`$1\`, but got: $(<"$work/answer.json")"
}

request_plan() { # WORDS
  if [[ $1 == *' because '* ]]; then say_as alice "$1"; else say_as alice "$1 because of a test"; fi
  read_card || wrong "no plan for \`$1\`: $answer"
}

# Keeps the last answer's plan in $work/card.json. Sets `plan` to its digest and `card` to its text.
read_card() {
  jq -es 'first(.[] | select(.kind == "plan"))' "$work/answer.json" >"$work/card.json" || return
  plan=$(jq -r .plan "$work/card.json")
  card=$answer
}

# Approves with as many people as the plan needs, and follows its run.
approve_plan() {
  if [[ $(jq -r .risk "$work/card.json") == disaster ]]; then
    say_as bob "approve $plan on lab"
    follow_run carol "approve $plan on lab"
  else
    follow_run bob "approve $plan because it is right"
  fi
}

# Sends a command about a run, and waits until the run ends or needs a person. Sets `ended` to its state.
follow_run() { # PERSON WORDS
  say_as "$@"
  ended=$(jq -rs '[.[] | select(.kind == "run" or .kind == "card") | .state] | last // ""' "$work/answer.json")
}

expect_done() { [[ $ended == 'done' ]] || wrong "the run is ${ended:-not running}: $(tail -n 5 <<<"$answer")"; }

run_plan() { # WORDS: requests the plan, has it approved, and expects it to end as done
  request_plan "$1"
  approve_plan
  expect_done
}

# Prints when the run of the last answer began and ended, in milliseconds by the bot's own clock.
run_span() { jq -rs '[.[] | select(.kind == "run") | .at] | .[0], .[-1]' "$work/answer.json" | date -f - +%s%3N | paste -sd' '; }

run_milliseconds() { run_span | awk '{ print $2 - $1 }'; }
