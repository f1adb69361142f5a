# shellcheck shell=bash
# The cluster under test: three lab members with a static member list, their disks, their troubles, and the bot.

members=(1 2 3)
lab=${QUORATE_LAB_STATE:-/var/lib/quorate-lab}

deploy_lab() { "$root/deploy/lab" "$@"; }

# Runs a command of the lab, and notes it in the transcript.
act() {
  note "deploy/lab $*"
  deploy_lab "$@" >>"$here/said" 2>&1
}

note() { printf '\n-- %s, %s\n' "$(date +%T)" "$*" >>"$here/said"; }

await() { await_at_most "$wait_seconds" "$@"; } # COMMAND...: for what must happen

# For what may never happen.
await_at_most() { # SECONDS COMMAND...
  local end=$((SECONDS + $1))
  until "${@:2}"; do
    ((SECONDS < end)) || return 1
    sleep 0.5
  done
}

# What the bot's configuration calls the host.
host() { if has dns || has dns-endpoints; then echo "node$1"; else echo "10.0.1.$1"; fi; }

hosts_named_in() { { grep -oE '(10\.0\.1\.|node)[1-4]\b' <<<"$1" || true; } | sed 's/.*\(.\)/\1/'; } # TEXT

new_cluster() {
  deploy_lab down >/dev/null
  # shellcheck disable=SC2046  # a list of words
  act up $(lab_choices)
  # shellcheck source=/dev/null
  source "$root/deploy/testbed/lab.d/flavors/$flavor/flavor.bash"
  # Nothing is timed here, so the bot needs neither its warm-up nor Java's second compiler.
  QUORATE_JAVA_OPTIONS="-Dquorate.cold=true -XX:TieredStopAtLevel=1 ${QUORATE_JAVA_OPTIONS:-}" \
    "${program:-$root/deploy/quorate}" serve --config "$lab/quorate.yaml" >"$here/bot.log" 2>&1 &
  bot=$!
  write_through_all 20
  await bot_is_ready || { flaw broken "the bot is not ready after $wait_seconds s" && exit 1; }
}

bot_is_ready() {
  kill -0 "$bot" 2>/dev/null || { flaw broken "the bot has ended: $(tail -n 1 "$here/bot.log")" && exit 1; }
  grep -q ' ready, ' "$here/bot.log"
}

end_bot() {
  [[ -z $bot ]] || { kill -KILL "$bot" && wait "$bot"; } 2>/dev/null || true
  bot=''
}

# Asks as the lab's client, which a hidden member answers too. Waits longer than a slow member stalls.
serves() { # MEMBER
  local scheme=http trust=()
  ! has tls || scheme=https trust=(--cacert "$lab/ca.pem" --cert "$lab/client.pem" --key "$lab/client.key")
  [[ $(curl --silent --max-time 4 --noproxy '*' --interface 10.0.1.253 "${trust[@]}" \
    "$scheme://10.0.1.$1:2379/health?exclude=NOSPACE&exclude=CORRUPT") == *'"health":"true"'* ]]
}

serving_members() {
  local member
  for member in "${hosts[@]}"; do { ! serves "$member" || echo "$member"; } & done | sort | xargs
}

all_serve() { # MEMBER...
  local member
  for member; do serves "$member" || return; done
}

start_member() { act ssh "$1" sudo systemctl start --no-block "${etcd_unit:?}"; }

kill_members() {
  local member
  if ((${#hosts[@]} == ${#members[@]})); then act break all kill; else for member in "${members[@]}"; do act break "$member" kill; done; fi
}

# ---- disks; the lab's directory has the files of each host

data_of() { echo "$lab/node$1/root${etcd_data:?}"; }

log_of() { if [[ -n ${etcd_log:-} ]]; then echo "$lab/node$1/root$etcd_log"; else echo "$(data_of "$1")/member/wal"; fi; }

empty_disk() { # MEMBER
  note "the disk of $1 is emptied"
  find "$(log_of "$1")" -mindepth 1 -delete
  find "$(data_of "$1")" -mindepth 1 -delete
}

copy_disk() { # MEMBER
  cp -a --sparse=always "$(data_of "$1")/member" "$lab/yesterday-data.$1"
  [[ -z ${etcd_log:-} ]] || cp -a --sparse=always "$(log_of "$1")" "$lab/yesterday-log.$1"
}

roll_disk_back() { # MEMBER
  empty_disk "$1"
  note "the disk of $1 gets its older copy"
  cp -a "$lab/yesterday-data.$1" "$(data_of "$1")/member"
  [[ -z ${etcd_log:-} ]] || cp -a "$lab/yesterday-log.$1/." "$(log_of "$1")"
}

# ---- troubles that last until somebody ends them; each is a fault of the lab, with its host

declare -A trouble=()

make_trouble() { # FAULT HOST
  act break "$2" "$1"
  trouble[$1]=$2
}

raise_alarm() {
  ! has nospace || make_trouble alarm-nospace "$target"
  ! has corrupt || make_trouble alarm-corrupt "$target"
}

make_troubles() {
  ! has closed-port || make_trouble close-peer-port "$worked_on"
  ! has hidden || make_trouble hide "$hidden_host"
  ! has slow || make_trouble slow "$slow_host"
  ! has reboot || reboot_is_due=yes
}

end_trouble() { # FAULT; fails if there is none, or if it cannot be ended now
  local through=${trouble[$1]:-}
  [[ -n $through ]] || return 1
  [[ $1 != alarm-* ]] || through=$(serving_members)
  [[ -n $through ]] && act heal "${through%% *}" "$1" || return
  unset "trouble[$1]"
}

keep_journals() {
  local member
  for member in "${hosts[@]}"; do
    deploy_lab ssh "$member" "sudo sh -c 'journalctl -u ${etcd_unit:-etcd} -o short-precise --no-pager -n 600; tail -n 300 /var/log/pods/*/etcd/*.log'" \
      </dev/null >"$here/journal.$member" 2>&1 || true
  done
  cp "$lab/acknowledged" "$here/" 2>/dev/null || true
}
