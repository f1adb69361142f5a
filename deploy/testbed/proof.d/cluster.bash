# shellcheck shell=bash
# The cluster under test: lab members with a static member list, their disks, their faults, and the bot.

# Runs a command of the lab, and notes it in the transcript.
act() {
  note "deploy/lab $*"
  lab "$@" >>"$work/said" 2>&1
}

# What the bot's configuration calls the host.
host() { if has dns || has dns-endpoints; then echo "node$1"; else echo "10.0.1.$1"; fi; }

hosts_named_in() { { grep -oE '(10\.0\.1\.|node)[1-4]\b' <<<"$1" || true; } | sed 's/.*\(.\)/\1/'; } # TEXT

new_cluster() {
  # shellcheck disable=SC2046  # a list of words
  boot_lab $(lab_choices)
  # shellcheck source=/dev/null
  source "$root/deploy/testbed/lab.d/flavors/$flavor/flavor.bash"
  # Nothing is timed here, so the bot does not need Java's second compiler.
  QUORATE_JAVA_OPTIONS="-XX:TieredStopAtLevel=1 ${QUORATE_JAVA_OPTIONS:-}" start_bot
}

# Asks as the lab's client, which a hidden member answers too. Waits longer than a slow member stalls.
ask_member() { # MEMBER PATH
  local scheme=http trust=()
  ! has tls || scheme=https trust=(--cacert "$state/ca.pem" --cert "$state/client.pem" --key "$state/client.key")
  curl --silent --max-time 4 --noproxy '*' --interface 10.0.1.253 "${trust[@]}" "$scheme://10.0.1.$1:2379/$2"
}

# Before 3.3, the answer has a blank.
serves() { [[ $(ask_member "$1" 'health?exclude=NOSPACE&exclude=CORRUPT' || true) =~ \"health\":\ ?\"true\" ]]; } # MEMBER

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

data_of() { echo "$state/node$1/root${etcd_data:?}"; }

log_of() { if [[ -n ${etcd_log:-} ]]; then echo "$state/node$1/root$etcd_log"; else echo "$(data_of "$1")/member/wal"; fi; }

empty_disk() { # MEMBER
  note "the disk of $1 is emptied"
  find "$(log_of "$1")" -mindepth 1 -delete
  find "$(data_of "$1")" -mindepth 1 -delete
}

copy_disk() { # MEMBER
  cp -a --sparse=always "$(data_of "$1")/member" "$state/yesterday-data.$1"
  [[ -z ${etcd_log:-} ]] || cp -a --sparse=always "$(log_of "$1")" "$state/yesterday-log.$1"
}

roll_disk_back() { # MEMBER
  empty_disk "$1"
  note "the disk of $1 gets its older copy"
  cp -a "$state/yesterday-data.$1" "$(data_of "$1")/member"
  [[ -z ${etcd_log:-} ]] || cp -a "$state/yesterday-log.$1/." "$(log_of "$1")"
}

# ---- faults of the lab that last until somebody ends them, each with its host

declare -A lasting=()

make_fault() { # FAULT HOST
  act break "$2" "$1"
  lasting[$1]=$2
}

raise_alarm() {
  ! has nospace || make_fault alarm-nospace "$target"
  ! has corrupt || make_fault alarm-corrupt "$target"
}

make_faults() {
  ! has closed-port || make_fault close-peer-port "$worked_on"
  ! has hidden || make_fault hide "$hidden_host"
  ! has slow || make_fault slow "$slow_host"
  ! has reboot || reboot_is_due=yes
}

list_some_serving_members() { serving_members | grep .; }

end_fault() { # FAULT; fails if there is none, or if it cannot be ended now
  local through=${lasting[$1]:-}
  [[ -n $through ]] || return 1
  # A slow member takes the quorum away for some seconds.
  [[ $1 != alarm-* ]] || through=$(await_at_most 6 list_some_serving_members || true)
  [[ -n $through ]] && act heal "${through%% *}" "$1" || return
  unset "lasting[$1]"
}

keep_journals() {
  local member
  for member in "${hosts[@]}"; do
    lab ssh "$member" "sudo sh -c 'journalctl -u ${etcd_unit:-etcd} -o short-precise --no-pager -n 600; tail -n 300 /var/log/pods/*/etcd/*.log'" \
      </dev/null >"$work/journal.$member" 2>&1 || true
  done
  cp "$state"/{acknowledged,given-up} "$work/" 2>/dev/null || true
}
