# shellcheck shell=bash
# Breaks and heals hosts.

lab_break() { # HOST|all FAULT
  need_lab
  lock
  if is_statefulset; then break_in_kubernetes "$@"; return; fi
  has_cause_file "$2" || { [[ $2 != *_* ]] && declare -F "break_by_${2//-/_}" >/dev/null; } \
    || refuse "deploy/lab cannot break by '$2'; see deploy/lab help"
  if [[ $1 == all ]]; then
    break_all "$2"
  else
    local host
    host=$(host_number "$1")
    break_host "$host" "$2"
  fi
}

# Breaks all hosts at the same moment, as when a site loses power.
break_all() { # FAULT
  local host breakers=() failed=0
  for host in $(all_hosts); do
    break_host "$host" "$1" &
    breakers+=($!)
  done
  for host in "${breakers[@]}"; do wait "$host" || failed=1; done
  return "$failed"
}

break_host() { # HOST FAULT
  has_power "$1" || fail "$(name_of "$1") has no power; deploy/lab heal $(name_of "$1") boots it"
  [[ $2 == freeze || $2 == reboot || $2 == power-off || $2 == partition ]] || ! is_frozen "node$1" \
    || fail "$(name_of "$1") is frozen and can do nothing; deploy/lab heal $(name_of "$1") thaws it"
  case $2 in
    kill | wipe | stop-etcd) ! is_idle_spare "$1" || fail "$(name_of "$1") is spare: no etcd runs there that could be broken" ;;
  esac
  if has_cause_file "$2"; then break_as_file_says "$1" "$2"; else "break_by_${2//-/_}" "$1"; fi
}

break_by_kill() {
  kill_etcd "$1"
  say "killed etcd on $(name_of "$1"), and it stays dead: $etcd_unit is stopped"
}

# Restart= would revive etcd within 10 s or 0.1 s. After a stop, systemd leaves the unit alone until someone starts it.
kill_etcd() {
  in_host "$1" sh -c 'systemctl kill --signal=KILL "$1"; systemctl stop "$1"' sh "$etcd_unit"
  etcd_is_not_running "$1" || signal_etcd "$1" KILL
  await etcd_is_not_running "$1" || fail "etcd on $(name_of "$1") does not die"
}

break_by_wipe() {
  empty_disk "$1"
  # In most flavors, Restart= would do this by itself.
  start_unless_masked "$1"
  if is_proxy "$1"; then
    say "killed etcd on $(name_of "$1") and deleted its data; to discovery it is a new host, and becomes a proxy again"
  elif is_static; then
    say "killed etcd on $(name_of "$1") and deleted its data; the unit starts it under its old id, with nothing"
  else
    say "killed etcd on $(name_of "$1") and deleted its data; the unit now $after_failure"
  fi
}

# Uses the disk that holds the data.
runaway_log() { if [[ -n ${choice[disk]} ]]; then echo "$etcd_data/runaway.log"; else echo /var/log/runaway.log; fi; }

break_by_disk_full() {
  fill_disk "$(root_of "$1")$(runaway_log)"
  say "filled the disk of $(name_of "$1") with $(runaway_log)"
  etcd_is_not_running "$1" || make_etcd_grow "$1"
}

fill_disk() { # FILE
  local free
  free=$(($(stat --file-system --format='%a * %S' "$(dirname "$1")")))
  # Fills the last blocks by writing, because the file's metadata takes some of the free space.
  fallocate --length $((free * 9 / 10)) "$1"
  cat /dev/zero >>"$1" 2>/dev/null || true
}

# etcd preallocates its log, so it notices the full disk only when its database grows.
make_etcd_grow() { # HOST
  local value
  value=$(head -c 60000 /dev/zero | tr '\0' x)
  for _ in {1..10}; do
    (put_key lab/filler "$value") 2>/dev/null || break
    ! await_at_most 1 etcd_is_not_running "$1" || break
  done
  (etcdctl_on_healthy_host del lab/filler) >/dev/null 2>&1 || true
  if etcd_is_healthy "$1"; then
    say "etcd there has not noticed yet; it fails when its database next grows"
  else
    say "etcd there failed when its database grew (by lab/filler, a key written through a healthy host and deleted again)"
  fi
}

break_by_partition() {
  cut_off "$1"
  say "cut $(name_of "$1") off from everything"
}

break_by_freeze() {
  freeze_cgroup "node$1"
  say "froze $(name_of "$1")"
}

break_by_power_off() {
  power_off "$1"
  say "cut the power of $(name_of "$1")"
}

break_by_reboot() {
  power_off "$1"
  power_on "$1"
  say "power-cycled $(name_of "$1")"
  is_cut_off "$1" || await takes_logins "$1" || fail "sshd on $(name_of "$1") takes no login after $wait_seconds s"
}

break_by_stop_etcd() {
  in_host "$1" systemctl stop "$etcd_unit"
  etcd_is_not_running "$1" || signal_etcd "$1" TERM
  say "stopped $etcd_unit on $(name_of "$1")"
}

break_by_freeze_etcd() {
  signal_etcd "$1" STOP
  say "sent SIGSTOP to etcd on $(name_of "$1"): it accepts connections and answers nothing"
}

etcd_pids() { # HOST
  local pid
  if has_containers; then
    for pid in $(pids_in "$(cgroup_of "node$1")"); do ! grep -qsx etcd "/proc/$pid/comm" || echo "$pid"; done
    return
  fi
  find "$(cgroup_of "node$1")" -path "*/$etcd_unit/cgroup.procs" -exec cat {} + 2>/dev/null || true
}

etcd_is_not_running() { [[ -z $(etcd_pids "$1") ]]; }

signal_etcd() { # HOST SIGNAL
  local pids
  pids=$(etcd_pids "$1")
  [[ -n $pids ]] || fail "etcd on $(label_of_member "$1") does not run"
  # shellcheck disable=SC2086  # a list of numbers
  kill -s "$2" $pids
}

etcd_is_stopped_by_signal() { # HOST
  local pid
  for pid in $(etcd_pids "$1"); do
    ! grep -q '^State:.T' "/proc/$pid/status" 2>/dev/null || return 0
  done
  return 1
}

disk_is_filled() { [[ -e $(root_of "$1")$(runaway_log) ]]; }

data_of() { echo "$(root_of "$1")$etcd_data"; }

has_no_data() { [[ ! -d $(root_of "$1")${etcd_log:-$etcd_data/member/wal} && ! -d $(data_of "$1")/proxy ]]; }

lab_heal() { # [HOST [FAULT]]
  need_lab
  lock
  if is_statefulset; then heal_in_kubernetes "$@"; return; fi
  local host hosts
  if (($# > 0)); then hosts=$(host_number "$1"); else hosts=$(all_hosts); fi
  if (($# == 2)); then
    end_fault "$hosts" "$2"
    return
  fi
  # Finishes each phase on all hosts before the next, because a member needs the others for quorum.
  for host in $hosts; do mend_host "$host"; done
  for host in $hosts; do start_etcd "$host"; done
  for host in $hosts; do report_etcd "$host"; done
}

mend_host() { # HOST
  local name fault
  name=$(name_of "$1")
  if is_orphaned "$1"; then power_off "$1"; fi
  if ! has_power "$1"; then power_on "$1"; say "$name: switched on"; fi
  if is_frozen "node$1"; then thaw_cgroup "node$1"; say "$name: thawed"; fi
  if is_cut_off "$1"; then reconnect "$1"; say "$name: reconnected"; fi
  for fault in hide close-peer-port slow; do end_fault "$1" "$fault"; done
  end_sickness "$1"
  if etcd_is_stopped_by_signal "$1"; then signal_etcd "$1" CONT; say "$name: etcd goes on"; fi
  if disk_is_filled "$1"; then rm "$(root_of "$1")$(runaway_log)"; say "$name: disk space is back"; fi
  await takes_logins "$1" || say "$name: takes no login after $wait_seconds s"
  end_causes "$1"
}

start_etcd() { # HOST
  if ! etcd_is_healthy "$1"; then let_proxy_start "$1"; fi
  has_no_data "$1" || in_host "$1" systemctl start --no-block "$etcd_unit" 2>/dev/null || true
}

# A proxy that fell back from discovery leaves a member/ without a log next to its proxy/. etcd refuses to start with both.
let_proxy_start() { # HOST
  local place
  place=$(data_of "$1")
  [[ -d $place/proxy && -d $place/member && ! -d $place/member/wal ]] || return 0
  rm -r "$place/member"
  say "$(name_of "$1"): removed the empty member/ that kept the proxy from starting"
}

# Some members cannot come back, so this wait may expire. A caller that needs a healthy member waits for it itself.
comeback_seconds=20

report_etcd() { # HOST
  local name
  name=$(name_of "$1")
  if is_idle_spare "$1"; then
    say "$name: spare"
  elif has_no_data "$1"; then
    say "$name: its data is wiped, which only replacing the member mends"
  elif await_at_most "$comeback_seconds" is_healthy_once_disarmed "$1"; then
    say "$name: $(voting_or_proxying "$1")"
  else
    say "$name: not healthy after $comeback_seconds s: $(unit_state "$1")"
  fi
}
