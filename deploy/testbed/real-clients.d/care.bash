# shellcheck shell=bash disable=SC2154  # the other parts have `work` and `members`
# Routine care. Each act makes its own need, lets Quorate meet it, and checks on the members that it took effect.

quota_mib=128
upgrade_to=3.6.17

# The quota is small so that it fills in seconds. The lab's 3.5 has had the v2 API on, and 3.6 panics at what that wrote
# into the log, so the members have to snapshot soon. No client runs yet: these restarts are not part of the story.
set_stage_for_care() {
  local host
  set_stage --etcd 3.5.36
  for host in "${members[@]}"; do
    printf '%s\n' "ETCD_QUOTA_BACKEND_BYTES=$((quota_mib << 20))" ETCD_SNAPSHOT_COUNT=100 \
      | lab ssh "$host" 'sudo sed -i /ETCD_ENABLE_V2/d /etc/etcd.env && sudo tee -a /etc/etcd.env && sudo systemctl restart etcd' >/dev/null
  done
}

gateway() { curl --silent --show-error --fail --max-time 20 --noproxy '*' --data "$3" "http://$1:2379/v3/$2"; } # HOST PATH JSON

status_of() { gateway "$1" maintenance/status '{}' | jq -r "$2"; } # HOST FILTER

has_alarm() { gateway "${members[0]}" maintenance/alarm '{}' | jq -e '.alarms | length > 0' >/dev/null; }

# Writes keys of 1 MiB beside the client's. Fails at the first one that etcd refuses.
add_ballast() { # NAME MIB
  local number value
  value=$(head -c $((1 << 20)) /dev/zero | base64 --wrap=0)
  for ((number = 0; number < $2; number++)); do
    printf '{"key": "%s", "value": "%s"}' "$(printf %s "ballast/$1/$number" | base64)" "$value" >"$work/ballast.json"
    gateway "${members[0]}" kv/put "@$work/ballast.json" >/dev/null || return
  done
}

# Prints the revision of the deletion.
delete_ballast() { # NAME
  gateway "${members[0]}" kv/deleterange "$(jq -n --arg name "ballast/$1" '{key: "\($name)/", range_end: "\($name)0"} | map_values(@base64)')" \
    | jq -r .header.revision
}

all_below() { # FIELD MIB
  local host
  for host in "${members[@]}"; do [[ $(status_of "$host" ".$1 | tonumber < $(($2 << 20))") == true ]] || return; done
}

# 32 MiB stay, and 48 MiB are free pages.
defragment() { # COMPACT: is called with the revision
  add_ballast kept 32
  add_ballast dropped 48
  "$1" "$(delete_ballast dropped)"
  eventually all_below dbSizeInUse 48 || stop 2 "the deleted keys were not compacted."
  repair 'defragment cluster'
  all_below dbSize 48 || wrong "a member's file has not shrunk."
}

compact() { gateway "${members[0]}" kv/compaction "{\"revision\": $1}" >/dev/null; } # REVISION

# etcd takes the deletion under NOSPACE, but only compaction, defragmentation and disarming let the client write again.
free_space() {
  add_ballast flood $((2 * quota_mib)) 2>/dev/null || true
  eventually has_alarm || stop 2 "the quota did not fill."
  delete_ballast flood >/dev/null
  repair 'free space'
  ! has_alarm || wrong "the alarm is still raised."
  all_below dbSize 48 || wrong "a member's file has not shrunk."
}

upgrade() {
  local host binary
  binary=$("$root/deploy/tools/etcd-binary" etcd "$upgrade_to")
  for host in "${members[@]}"; do
    [[ $(status_of "$host" .version) == 3.5.* ]] || stop 2 "$host does not begin with etcd 3.5."
    lab ssh "$host" 'sudo install /dev/stdin /usr/bin/etcd' <"$binary"
  done
  repair 'restart members'
  for host in "${members[@]}"; do
    [[ $(status_of "$host" .version) == "$upgrade_to" ]] || wrong "$host does not run etcd $upgrade_to."
  done
}
