# shellcheck shell=bash
# What a large deletion or a backlog costs etcd, without the bot and with it. Sourced by deploy/bench/change-log.

# The deletion of a key of 30 bytes takes this much of the log.
deletion_bytes=57

# Nothing of the case before is left in the members' files.
empty_cluster() {
  stop_bot
  rm -rf "${kept:?}" "$work"/off-site/*
  ctl 10.0.1.1 del --prefix /created/ >/dev/null
  shrink_database
}

# A new process has not grown yet. Sets `members` to their folders in /proc.
restart_members() {
  local host process
  members=()
  for host in 1 2 3; do on "10.0.1.$host" sudo systemctl restart etcd2; done
  for host in 1 2 3; do
    patiently is_healthy "10.0.1.$host"
    for process in $(pgrep '^etcd'); do
      [[ ! /proc/$process/root/var/lib/etcd2 -ef $state/node$host/root/var/lib/etcd2 ]] || members+=("/proc/$process")
    done
  done
  ((${#members[@]} == 3)) || stop 1 "I found ${#members[@]} processes of etcd, and not 3."
}

etcd_milliseconds() { awk '{ sum += $14 + $15 } END { print sum * 10 }' "${members[@]/%//stat}"; }

# Prints each member's own MiB until the window ends. The mapped database does not count.
sample_memory() {
  while [[ -e $work/window ]]; do
    awk '/^RssAnon/ { print int($2 / 1024) }' "${members[@]/%//status}"
    sleep 0.2
  done
}

hold_input() { while [[ -e $work/window ]]; do sleep 0.2; done; }

# Sets `cost` to the cells of the table. A client writes to each host in `written_hosts`.
measure_window() { # COMMAND...
  local host before end=$(($(milliseconds) + window_seconds * 1000)) helpers=()
  before=$(etcd_milliseconds)
  touch "$work/window"
  : >"$work/pauses"
  sample_memory >"$work/memory" &
  helpers+=($!)
  for host in "${written_hosts[@]}"; do
    hold_input | "$work/load" write "http://$host:2379" >>"$work/pauses" &
    helpers+=($!)
  done
  "$@"
  while (($(milliseconds) < end)); do sleep 0.1; done
  rm "$work/window"
  wait "${helpers[@]}"
  cost="$(($(etcd_milliseconds) - before)) | $(sort -n "$work/memory" | tail -n 1) | $(cut -d' ' -f1 "$work/pauses" | sort -n | tail -n 1)"
  cost+=" | $(cut -d' ' -f1 /proc/loadavg)"
}

log_bytes() { find "$kept/changes" -ignore_readdir_race -type f -printf '%s\n' | awk '{ sum += $1 } END { print sum + 0 }'; }

has_gap() { has_logged 'begins after revision .*GAP'; }

has_bytes_or_gap() { (($(log_bytes) >= $1)) || has_gap; } # BYTES

# Sets `outcome`.
await_log() { # BYTES
  local start
  start=$(milliseconds)
  poll_seconds=0.2 await has_bytes_or_gap "$1"
  if has_gap; then outcome='a gap'; else outcome='logged'; fi
  outcome+=" after $(($(milliseconds) - start)) ms"
}

is_deleted() { [[ -z $(ctl 10.0.1.1 get --prefix /created/ --limit 1 --keys-only || echo unknown) ]]; }

delete_keys() { # COUNT
  # etcd answers with a timeout if the deletion takes long, and completes it all the same.
  quietly ctl 10.0.1.1 del --prefix /created/ || patiently is_deleted
  [[ -z $bot ]] || await_log $(($1 * deletion_bytes))
}

measure_deletion() { # KEYS with|without
  "$work/load" create 10.0.1.1:2379 "$1" 125 1
  restart_members
  if [[ $2 == with ]]; then
    start_logging_bot
    await is_bot_idle
  fi
  measure_window delete_keys "$1"
  if [[ $2 == with ]] && ! has_gap; then
    say_as alice changes
    expect "${answer//,/}" " $1 deleted keys"
    outcome+=", replayed in $(time_preview "revision $(revision)") ms"
  fi
}

catch_up() { # WRITES
  start_bot serve --config "$state/change-log.yaml"
  await_log $(($1 * 1000))
}

measure_backlog() { # WRITES with|without
  [[ $2 == without ]] || start_logging_bot
  stop_bot
  "$work/load" create 10.0.1.1:2379 "$1" 1 1000
  restart_members
  if [[ $2 == with ]]; then measure_window catch_up "$1"; else measure_window true; fi
}

measure_costs() { # CASE=SIZE...
  local one way
  sed -i '/^    rooms:/a\    watch: true' "$state/change-log.yaml"
  echo "| etcd $version | bot | processor time of all members, ms | largest member, MiB | longest write, ms | load | the log |"
  echo '|---|---|---|---|---|---|---|'
  for one; do
    # Long enough for the bot's watch to look at the cluster. A tiny case only tests this script.
    window_seconds=$((${one#*=} < 1000 ? 1 : 20))
    for way in without with; do
      outcome='' written_hosts=(10.0.1.{1,2,3})
      [[ $one != idle-* ]] || written_hosts=()
      empty_cluster
      if [[ $one == backlog=* ]]; then measure_backlog "${one#*=}" "$way"; else measure_deletion "${one#*=}" "$way"; fi
      [[ $way == without ]] || outcome+=", the bot took $(most_memory) MiB"
      echo "| $one | $way | $cost | $outcome |"
    done
  done
}
