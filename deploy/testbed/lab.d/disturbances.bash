# shellcheck shell=bash
# Faults under which etcd keeps running: firewall rules, stalls and alarms.

break_by_hide() {
  drop_packets hide "$1" "ip saddr $bot_address tcp dport 2379"
  say "dropped the bot's packets to port 2379 of $(name_of "$1"); its peers, other clients and ssh still reach it"
}

break_by_close_peer_port() {
  drop_packets close-peer-port "$1" 'tcp dport 2380'
  say "dropped incoming packets to port 2380 of $(name_of "$1"); it can still call the others"
}

# Each fault of each host has its own table.
table_of() { echo "quorate_lab_${1//-/_}_$2"; } # FAULT HOST

drop_packets() { # FAULT HOST MATCH
  ! drops_packets "$1" "$2" || return 0
  nft -f - <<RULES
table bridge $(table_of "$1" "$2") {
  chain forward { type filter hook forward priority 0; ip daddr $(address_of "$2") $3 drop; }
  chain output { type filter hook output priority 0; ip daddr $(address_of "$2") $3 drop; }
}
RULES
}

drops_packets() { nft list table bridge "$(table_of "$1" "$2")" >/dev/null 2>&1; } # FAULT HOST

remove_firewalls() {
  local table
  for table in $(nft list tables bridge 2>/dev/null | grep -o 'quorate_lab_.*'); do nft delete table bridge "$table"; done
}

break_by_slow() {
  is_slow "$1" || launch "slow$1" "$(directory_of "$1")/stall.log" "$parts/stall" "$(cgroup_of "node$1")"
  await is_slow "$1" || fail "etcd on $(name_of "$1") cannot be slowed; see $(directory_of "$1")/stall.log"
  say "etcd on $(name_of "$1") now stalls for 2.5 s of every 10 s"
}

is_slow() { has_processes "slow$1"; }

break_by_alarm_nospace() { raise_alarm "$1" NOSPACE; }

break_by_alarm_corrupt() { raise_alarm "$1" CORRUPT; }

# The same request with which a member raises its own alarm. All members store it in their databases.
raise_alarm() { # HOST ALARM
  local member
  member=$(call_member "$1" maintenance/status '{}' | sed -n 's/.*"member_id": *"\([0-9]*\)".*/\1/p') \
    && call_member "$1" maintenance/alarm "{\"action\":\"ACTIVATE\",\"memberID\":\"$member\",\"alarm\":\"$2\"}" >/dev/null \
    || fail "etcd on $(name_of "$1") took no alarm; that needs a quorum, see deploy/lab status"
  say "raised the alarm $2 for the member on $(name_of "$1"); the cluster refuses writes"
}

alarms_on() { # HOST
  etcd_is_healthy "$1" || call_member "$1" maintenance/alarm '{"action":"GET"}' 1 | grep -oE 'NOSPACE|CORRUPT' | sort -u || true
}

is_healthy_once_disarmed() { # HOST
  ! etcd_is_healthy "$1" || return 0
  [[ -z $(alarms_on "$1") ]] || disarm "$1"
  return 1
}

disarm() { etcdctl_in_host "$1" alarm disarm >/dev/null && say "$(name_of "$1"): alarms disarmed"; } # HOST

disturbances_of() { # HOST
  local fault
  for fault in hide close-peer-port; do ! drops_packets "$fault" "$1" || echo "$fault"; done
  ! is_slow "$1" || echo slow
  for fault in $(alarms_on "$1"); do echo "alarm-${fault,,}"; done
}

end_fault() { # HOST FAULT
  case $2 in
    hide | close-peer-port)
      drops_packets "$2" "$1" || return 0
      nft delete table bridge "$(table_of "$2" "$1")"
      say "$(name_of "$1"): the firewall rule of $2 is gone"
      ;;
    slow)
      is_slow "$1" || return 0
      kill_cgroup "slow$1"
      ! etcd_is_stopped_by_signal "$1" || signal_etcd "$1" CONT
      say "$(name_of "$1"): etcd stalls no more"
      ;;
    partition) reconnect "$1" && say "$(name_of "$1"): reconnected" ;;
    power-off)
      ! has_power "$1" || return 0
      power_on "$1"
      is_cut_off "$1" || await takes_logins "$1" || fail "sshd on $(name_of "$1") takes no login after $wait_seconds s"
      say "$(name_of "$1"): switched on"
      ;;
    alarm-nospace | alarm-corrupt) disarm "$1" || fail "etcd on $(name_of "$1") disarms no alarm; that needs a quorum, see deploy/lab status" ;;
    *) refuse "deploy/lab heal HOST FAULT takes slow, hide, close-peer-port, alarm-nospace, alarm-corrupt, partition or power-off, not '$2'. Leave it out to undo all faults." ;;
  esac
}
