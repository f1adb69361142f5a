# shellcheck shell=bash
# Inspects the hosts on every call. The lab keeps no record of what it broke.

need_lab() {
  [[ -e $state/up ]] || fail "The lab is down; bring it up: deploy/lab up"
  recall_choices
}

lab_status() { # true when every etcd is healthy and nothing is broken
  need_lab
  if is_statefulset; then status_of_pods; return; fi
  local host lines
  lines=$(for host in $(all_hosts); do status_line "$host" & done; wait)
  printf '%-6s %-9s %-6s %-5s %-52s %s\n' host address power ssh etcd broken
  sort <<<"$lines"
  ! grep -q -v -E ' (healthy|proxy|spare)  *-$' <<<"$lines"
}

status_line() { # HOST
  printf '%-6s %-9s %-6s %-5s %-52s %s\n' "$(name_of "$1")" "$(address_of "$1")" \
    "$(yes_or_no on off has_power "$1")" "$(yes_or_no ok down takes_logins "$1")" "$(etcd_state "$1")" "$(faults_of "$1")"
}

yes_or_no() { # YES NO COMMAND...
  local yes=$1 no=$2
  shift 2
  if "$@"; then echo "$yes"; else echo "$no"; fi
}

etcd_state() { # HOST
  if etcd_is_healthy "$1"; then
    voting_or_proxying "$1"
  elif ! has_power "$1"; then
    echo "no power"
  elif is_frozen "node$1"; then
    echo "frozen with its host"
  elif is_idle_spare "$1"; then
    echo spare
  else
    unit_state "$1"
  fi
}

voting_or_proxying() { # HOST
  if listens_for_peers "$1"; then
    echo healthy
  elif is_proxy "$1"; then
    echo proxy
  else
    echo "proxy, but was made for something else"
  fi
}

unit_state() { # HOST
  local ActiveState="" SubState="" NRestarts=0 LoadState="" line
  while read -r line; do
    case $line in
      ActiveState=* | SubState=* | NRestarts=* | LoadState=*) local "$line" ;;
    esac
  done < <(in_host "$1" systemctl show "$etcd_unit" -p ActiveState,SubState,NRestarts,LoadState 2>/dev/null)
  local text="$LoadState, $ActiveState ($SubState), restarted $NRestarts times"
  text=${text#loaded, }
  text=${text/, restarted 0 times/}
  echo "${text/active (running)/runs, not healthy}"
}

faults_of() { # HOST
  local faults=()
  is_orphaned "$1" && faults+=(no-nspawn)
  is_frozen "node$1" && faults+=(freeze)
  is_cut_off "$1" && faults+=(partition)
  etcd_is_stopped_by_signal "$1" && ! is_slow "$1" && faults+=(freeze-etcd)
  disk_is_filled "$1" && faults+=(disk-full)
  has_no_data "$1" && ! is_idle_spare "$1" && faults+=(wipe)
  mapfile -t -O "${#faults[@]}" faults < <(disturbances_of "$1"; causes_on "$1")
  ((${#faults[@]} > 0)) || faults=(-)
  echo "${faults[*]}"
}

lab_ssh() { # HOST [COMMAND...]
  need_lab
  local host
  host=$(host_number "$1")
  shift
  if has_power "$host" && ! is_frozen "node$host" && ! is_cut_off "$host"; then
    log_in "$host" "$wait_seconds" "$@"
  else
    log_in "$host" "$login_probe_seconds" "$@"
  fi
}

lab_etcdctl() { # HOST ARGUMENT...
  need_lab
  local host
  host=$(member_number "$1")
  etcdctl_in_host "$host" "${@:2}"
}

need_kubernetes() {
  need_lab
  is_statefulset || refuse "Only the flavor statefulset has an API server; this lab has ${choice[flavor]}."
}

lab_kubectl() { # ARGUMENT...
  need_kubernetes
  kubectl "$@"
}

lab_env() {
  need_kubernetes
  printf 'export KUBECONFIG=%q\nexport PATH=%q:$PATH\n' "$state/kubernetes/admin.conf" "$state/kubernetes/bin"
}

# Skips proxies, because they do not speak v3.
healthy_host() {
  local host
  for host in $(all_hosts); do
    if is_voting "$host"; then
      echo "$host"
      return
    fi
  done
  fail "No host answers as healthy; see deploy/lab status"
}

etcdctl_on_healthy_host() {
  local host
  host=$(healthy_host)
  etcdctl_in_host "$host" "$@"
}

put_key() { etcdctl_on_healthy_host put -- "$1" "$2" >/dev/null; }

is_unharmed() { ! etcd_is_not_running "$1" && [[ $(faults_of "$1") == - ]]; } # HOST

# Sets `found` to a healthy host. Also true without one, if too few members are unharmed to expect one.
finds_host_or_cannot() {
  local host unharmed=0
  ! found=$(healthy_host 2>/dev/null) || return 0
  for host in $(all_hosts); do ! is_unharmed "$host" || unharmed=$((unharmed + 1)); done
  ((unharmed * 2 <= choice[members]))
}

host_once_healthy() {
  local found=''
  await finds_host_or_cannot && [[ -n $found ]] || fail "No host answers as healthy; see deploy/lab status"
  echo "$found"
}

etcdctl_once_healthy() { # ARGUMENT...
  local found
  found=$(host_once_healthy) || exit
  etcdctl_in_host "$found" "--dial-timeout=${wait_seconds}s" "--command-timeout=${wait_seconds}s" "$@"
}

lab_put() { # KEY VALUE
  need_lab
  if has_v2_keys; then etcdctl_v2 set -- "$1" "$2" >/dev/null; return; fi
  etcdctl_once_healthy put -- "$1" "$2" >/dev/null
}

lab_get() { # KEY
  need_lab
  if has_v2_keys; then etcdctl_v2 get --quorum -- "$1"; return; fi
  local answer
  answer=$(etcdctl_once_healthy get -- "$1")
  [[ -n $answer ]] || fail "There is no key '$1'."
  # The key is on one line, and the value follows below it.
  answer=${answer#"$1"}
  say "${answer#$'\n'}"
}
