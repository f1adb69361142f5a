# shellcheck shell=bash disable=SC2154  # the lab has `state`, and break_in_kubernetes has `pod`
# Breaks and heals pods. Each fault is a function break_pod_by_NAME, which gets the member's number and can read `pod`.

bad_flag=--no-such-flag

break_in_kubernetes() { # POD|api-server FAULT
  local member pod=$1
  if [[ $1 == api-server ]]; then
    [[ $2 == stop ]] || refuse "The API server has only the fault stop, not '$2'."
    kill_cgroup kubernetes/kube-apiserver
    say "killed the API server; the pods go on"
    return
  fi
  member=$(member_number "$1")
  [[ $2 != *_* ]] && declare -F "break_pod_by_${2//-/_}" >/dev/null || refuse "deploy/lab cannot break a pod by '$2'; see deploy/lab help"
  api_is_ready || fail "The API server does not answer; deploy/lab heal api-server starts it"
  "break_pod_by_${2//-/_}" "$member"
}

volume_of_pod() { field_of "pvc/data-$pod" .spec.volumeName | grep .; }

# The volume disk-K is on host K.
disk_of_pod() {
  local volume
  volume=$(volume_of_pod) || fail "$pod has no volume"
  echo "$(disks_of "${volume#disk-}")/etcd"
}

# etcd stands still meanwhile, so that it repairs and overwrites nothing.
crash_after() { # MEMBER COMMAND...
  if etcd_is_not_running "$1"; then "${@:2}"; return; fi
  signal_etcd "$1" STOP
  "${@:2}"
  signal_etcd "$1" KILL
}

break_pod_by_kill() {
  signal_etcd "$1" KILL
  say "killed etcd in $pod; kubelet starts it again"
}

break_pod_by_wipe() {
  local disk
  disk=$(disk_of_pod)
  crash_after "$1" find "$disk" -mindepth 1 -delete
  say "killed etcd in $pod and emptied its volume"
}

break_pod_by_remove_member() {
  local id
  id=$(id_of_member "$1")
  change_members remove "$id"
  say "removed the member of $pod; the pod keeps its data"
}

# The original stays inside member/, so that whoever sets the data aside takes it along, and `heal` then restores nothing.
garble() { # FILE OFFSET [BYTES]
  local data=${1%/data/*}/data
  [[ -f $1 && ! -e $data/member/intact ]] || fail "$pod has no intact data"
  (cd "$data" && mkdir member/intact && cp --archive --parents "${1#"$data"/}" member/intact/)
  head -c "${3:-$(($(stat -c %s "$1") - $2))}" /dev/zero | tr '\0' '\252' | dd of="$1" oflag=seek_bytes seek="$2" conv=notrunc status=none
}

break_pod_by_damage_database() {
  local disk
  disk=$(disk_of_pod)
  crash_after "$1" garble "$disk/data/member/snap/db" 8192
  say "$pod: the pages of the database are overwritten"
}

break_pod_by_damage_wal() {
  local disk logs
  disk=$(disk_of_pod)
  logs=$(compgen -G "$disk/data/wal/*.wal" || compgen -G "$disk/data/member/wal/*.wal") || fail "$pod has no write-ahead log"
  crash_after "$1" garble "$(sort <<<"$logs" | tail -n 1)" 400 100
  say "$pod: some entries of the write-ahead log are overwritten"
}

# The keys differ, because the load's compactions would free the history of a single key.
break_pod_by_fill_quota() {
  local key
  for key in {1..100}; do put_large "$1" "lab/filler/$key" 1000000 2>/dev/null || break; done
  await_at_most 10 has_no_space "$1" || fail "$pod raises no alarm"
  etcdctl_in_host "$1" del --prefix lab/filler/ >/dev/null
  say "filled the database up to its quota, and deleted those keys again; the alarm NOSPACE stays"
}

has_no_space() { [[ $(alarms_on "$1") == *NOSPACE* ]]; } # MEMBER

break_node_by() { # FAULT
  local node
  node=$(field_of "pod/$pod" .spec.nodeName | grep .) || fail "$pod is on no node"
  "break_by_$1" "${node#node}"
}

break_pod_by_power_off() { break_node_by power_off; }

break_pod_by_reboot() { break_node_by reboot; }

break_pod_by_unbound_claim() {
  local volume
  for volume in $(field_of pv '.items[?(@.status.phase=="Available")].metadata.name'); do
    change patch pv "$volume" --patch='{"spec": {"claimRef": {"namespace": "default", "name": "reserved"}}}'
  done
  change delete pvc "data-$pod" --wait=false
  change delete pod "$pod"
  say "deleted $pod and its claim, and reserved the spare volume; the new claim finds none"
}

break_pod_by_missing_volume() {
  local disk
  disk=$(disk_of_pod)
  mv --no-target-directory "$disk" "$disk.away"
  change delete pod "$pod"
  say "moved the directory of $pod's volume away, and deleted the pod; the new pod cannot mount it"
}

break_pod_by_failing_probe() {
  has_processes "slow$1" || launch "slow$1" "$state/slow.log" "$parts/stop-each-etcd" "$(cgroup_of .)" "$pod"
  say "each etcd in $pod gets SIGSTOP soon after its start, so the liveness probe kills it"
}

break_pod_by_missing_image() {
  change set image "pod/$pod" "etcd=127.0.0.1:5000/etcd:v${choice[etcd]}"
  say "$pod has an image from its node's port 5000 now, where nothing listens"
}

break_pod_by_stuck_rollout() {
  [[ $pod == etcd-2 ]] || refuse "A rollout begins with the last pod: deploy/lab break etcd-2 stuck-rollout"
  [[ -z ${choice[chart]} ]] || refuse "The fault stuck-rollout needs the lab's own StatefulSet, without --chart."
  has_bad_flag statefulset/etcd \
    || change patch statefulset etcd --type=json --patch="[{\"op\": \"add\", \"path\": \"/spec/template/spec/containers/0/args\", \"value\": [\"$bad_flag\"]}]"
  say "the template has the flag $bad_flag now; $pod cannot start, and the rollout stops there"
}

has_bad_flag() { [[ $(field_of "$1" ..args) == *"$bad_flag"* ]]; } # OBJECT

heal_in_kubernetes() { # [POD|api-server]
  (($# < 2)) || refuse "With the flavor statefulset, deploy/lab heal takes a pod, api-server or nothing."
  local members member host pod
  case ${1:-} in
    '') members=$(writable_hosts) ;;
    api-server) members='' ;;
    *) members=$(member_number "$1") ;;
  esac
  has_processes kubernetes/kube-apiserver || { start_api_server; say "api-server: started"; }
  (($# > 0)) || for host in $(all_hosts); do revive_node "$host"; done
  for member in $members; do pod=$(label_of_member "$member"); mend_pod "$member"; done
  for member in $members; do pod=$(label_of_member "$member"); report_pod "$member"; done
}

revive_node() { has_power "$1" || { power_on "$1"; say "$(name_of "$1"): switched on"; }; } # HOST

mend_pod() { # MEMBER
  local volume disk
  kill_cgroup "slow$1"
  if etcd_is_stopped_by_signal "$1"; then signal_etcd "$1" CONT; fi
  if has_bad_flag "pod/$pod" && has_bad_flag statefulset/etcd; then
    change patch statefulset etcd --type=json --patch='[{"op": "remove", "path": "/spec/template/spec/containers/0/args"}]'
  fi
  volume_of_pod >/dev/null || give_volume_back
  volume=$(volume_of_pod) || return 0
  revive_node "${volume#disk-}"
  disk=$(disk_of_pod)
  [[ ! -d $disk.away ]] || mv --no-target-directory "$disk.away" "$disk"
  if [[ -d $disk/data/member/intact ]]; then
    cp --archive "$disk"/data/member/intact/* "$disk/data/"
    rm -r "$disk/data/member/intact"
  fi
  # A new pod has the template's image, and does not wait for kubelet's back-off.
  if etcd_is_not_running "$1"; then change delete pod "$pod" --ignore-not-found --wait=false; fi
  if has_no_space "$1"; then free_space "$1"; fi
}

# A released volume remembers the name of its claim. Without the old claim's UID, it binds to the new one.
give_volume_back() {
  local volume
  for volume in $(field_of pv ".items[?(@.spec.claimRef.name==\"data-$pod\")].metadata.name"); do
    change patch pv "$volume" --patch='{"spec": {"claimRef": {"uid": null, "resourceVersion": null}}}'
    await volume_of_pod >/dev/null || fail "The claim of $pod does not get $volume back"
    break
  done
  for volume in $(field_of pv '.items[?(@.spec.claimRef.name=="reserved")].metadata.name'); do
    change patch pv "$volume" --patch='{"spec": {"claimRef": null}}'
  done
}

free_space() { # MEMBER
  local revision
  revision=$(etcdctl_in_host "$1" get lab --write-out=fields | awk '$1 == "\"Revision\"" { print $3 }')
  # The load may have compacted this revision already.
  etcdctl_in_host "$1" compact --physical "$revision" >/dev/null 2>&1 || true
  etcdctl_in_host "$1" defrag --cluster >/dev/null
  etcdctl_in_host "$1" alarm disarm >/dev/null
  say "compacted and defragmented the databases, and disarmed the alarm"
}

# A pod on a node that boots needs longer than a unit.
pod_comeback_seconds=60

serves_again() { pod_is_ready "$1" && etcd_is_healthy "$1"; } # MEMBER

report_pod() { # MEMBER
  if await_at_most "$pod_comeback_seconds" serves_again "$1"; then
    say "$pod: healthy"
  else
    say "$pod: not healthy after $pod_comeback_seconds s; a wiped or removed member must be replaced"
  fi
}
