# shellcheck shell=bash disable=SC2154  # trials.bash has `lab`, and the story's caller has `work`
# What all stories share: the cluster, the bot, a client that writes all the time, and the row of the table.

members=(10.0.1.1 10.0.1.2 10.0.1.3)
# This machine's address in the lab.
near=10.0.1.254

tell() { printf '%s  %s\n' "$(date +%T)" "$*"; }

ends_wrong() { stop 1 "WRONG: $1"; } # WHY

eventually() { # COMMAND...: fails if the command has not succeeded by the deadline
  local until=$((SECONDS + wait_seconds))
  until "$@"; do
    ((SECONDS < until)) || return 1
    sleep 0.5
  done
}

set_stage() { # CHOICE...
  start_lab "$@"
  start_serving
}

start_lab() { # CHOICE...
  tell "a cluster of three: $*"
  deploy_lab up 3 --flavor kubespray --suite trixie "$@" >"$work/lab.log" 2>&1 || stop 2 "the lab did not come up: $(tail -n 3 "$work/lab.log")"
  scheme=http
  [[ ! -e $lab/ca.pem ]] || scheme=https
}

start_serving() {
  : >"$work/bot.log"
  "$root/deploy/quorate" serve --config "$lab/quorate.yaml" >"$work/bot.log" 2>&1 &
  await_bot $! "$work/bot.log" ' ready, '
}

# Asks, approves with as many people as the plan needs, and waits until it is done. Sets `run_ms`.
repair() { # ASK
  local plan
  tell "$1"
  plan=$(asked "$1 because of a trial")
  jq -r .text "$work/ask.json" >>"$work/chat.log"
  if jq -se 'any(.risk == "disaster")' "$work/ask.json" >/dev/null; then
    chat --as bob --json --no-wait -c "approve $plan on lab" >/dev/null
    run_ms=$(approved_run carol "approve $plan on lab")
  else
    run_ms=$(approved_run bob "approve $plan because it is right")
  fi
  jq -r 'select(.kind != "journal" and .kind != "card") | .text' "$work/run.json" >>"$work/chat.log"
  jq -se '[.[] | select(.kind == "run")] | last | .state == "done"' "$work/run.json" >/dev/null || ends_wrong "the run did not end as done."
}

# Calls WRITE with a new number ten times a second. Each acknowledged write gets a line: number, time, what WRITE printed.
start_writing() { # WRITE
  rm -f "$work/enough"
  touch "$work/acknowledged"
  (
    while [[ ! -e $work/enough ]]; do
      number=$(milliseconds)
      if answer=$("$1" "$number" 2>>"$work/refused.log"); then echo "$number $(milliseconds) $answer" >>"$work/acknowledged"; fi
      sleep 0.1
    done
  ) &
  writer=$!
  await_writes 20
}

stop_writing() {
  touch "$work/enough"
  wait "$writer"
}

acknowledged() { wc -l <"$work/acknowledged"; }

has_acknowledged() { (($(acknowledged) >= $1)); } # COUNT

await_writes() { eventually has_acknowledged $(($(acknowledged) + $1)) || ends_wrong "the client cannot write: $(tail -n 1 "$work/refused.log")"; } # COUNT

# Reads from one member's own copy, through etcd's HTTP gateway.
range_on() { # HOST JSON
  local url=$scheme://$1:2379/v3 options=(--silent --fail --max-time 10 --noproxy '*') token
  [[ $scheme == http ]] || options+=(--cacert "$lab/ca.pem" --cert "$lab/client.pem" --key "$lab/client.key")
  if [[ -e $lab/etcd-password ]]; then
    token=$(jq -R '{name: "root", password: .}' "$lab/etcd-password" | curl "${options[@]}" --data @- "$url/auth/authenticate" | jq -r .token)
    options+=(--header "Authorization: $token")
  fi
  jq -n "$2"' | map_values(@base64) + {serializable: true}' | curl "${options[@]}" --data @- "$url/kv/range"
}

# Prints how many lines of the first file the second lacks.
lacking() { comm -23 <(sort "$1") <(sort "$2") | wc -l; } # FILE FILE

add_row() { # STORY MISSING GIVEN-UP FROM-LINE: the longest gap is counted from that line of the log
  awk -v story="$1" -v run="$run_ms" -v missing="$2" -v given_up="$3" -v from="$4" '
    NR > from && NR > 1 && $2 - last > gap { gap = $2 - last }
    { last = $2 }
    END { printf "| %s | right | %.1f | %d | %d | %d | %.1f |\n", story, run / 1000, NR, missing, given_up, gap / 1000 }
  ' "$work/acknowledged" >>"$work/rows"
}
