# shellcheck shell=bash
# Lets a fault have its whole effect, and shows what the members serve afterwards.

# Several election timeouts.
election_seconds=4

# A unit that waits for Restart= would otherwise change the cluster up to 10 s after the fault.
lab_settle() {
  need_lab
  through "$(all_hosts)" hasten_restart
  await_elections
}

hasten_restart() { # HOST
  [[ $(in_host "$1" systemctl show "$etcd_unit" -p SubState --value 2>/dev/null) == auto-restart ]] || return 0
  in_host "$1" systemctl restart --no-block "$etcd_unit" 2>/dev/null || true
}

# Without a quorum there is no leader to wait for, so the deadline is no failure.
await_elections() { through "$(all_hosts)" await_leader; }

await_leader() { await_at_most "$election_seconds" needs_no_election "$1" || true; } # HOST

needs_no_election() { etcd_is_not_running "$1" || is_cut_off "$1" || is_current "$1"; } # HOST

# Its /health would be false under an alarm. A request for the alarms passes through the log, so it needs a quorum.
is_current() { # HOST
  if has_v2_keys; then serves_v2 "$1"; return; fi
  [[ $(call_member "$1" maintenance/alarm '{"action":"GET"}' 1 2>/dev/null) == *'"header"'* ]]
}

list_served() {
  ! has_v2_keys || refuse "deploy/lab load served does not list v2 keys."
  through "$(writable_hosts)" list_served_by
}

# Prints one line at once, because the hosts are asked side by side: HOST VERSION ALARMS KEY...
list_served_by() { # HOST
  local keys version alarms
  ! etcd_is_not_running "$1" && ! is_cut_off "$1" || return 0
  keys=$(etcdctl_in_host "$1" --command-timeout=3s get load/ --prefix --keys-only 2>/dev/null) || return 0
  version=$(curl_as_bot --max-time 5 "$(scheme)://$(address_of_member "$1"):2379/version" | sed -n 's/.*"etcdcluster": *"\([0-9]*\.[0-9]*\).*/\1/p') || return 0
  alarms=$(call_member "$1" maintenance/alarm '{"action":"GET"}' 2>/dev/null) || return 0
  alarms=$({ grep -oE 'NOSPACE|CORRUPT' <<<"$alarms" || true; } | sort -u | paste -sd,)
  flock "$(load_log)" cat <<<"$1 ${version:--} ${alarms:--} $(tr -s '\n' ' ' <<<"$keys")"
}
