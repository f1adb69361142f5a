# shellcheck shell=bash disable=SC2154  # the other parts have `work`, `state`, `members`, `answer`, `card` and `run_ms`
# Restores from the change log under kube-apiserver: to the moment before a deletion, after all disks were lost, and
# with a new bot that has only the off-site copy. Only the bot takes snapshots.

story_kube_change_log() {
  start_lab "${for_kubernetes[@]}" --tls
  start_apiserver
  configure_change_log
  serve_from_empty_folder
  await has_logged ' copied .*\.db '
  undo_deletion
  lose_all_disks
  lose_bot_too
}

# Adds an off-site copy, for a bot that loses its own disk.
configure_change_log() {
  "$("$root/deploy/tools/backup-tool" age-keygen)" -o "$state/age.key" 2>/dev/null
  mkdir -m 700 "$work/off-site"
  sed -e "s|^store: .*|store: sqlite:$work/bot/quorate.db|" -e "/^    rooms:/a\\
    snapshots: {copy-to: {key-file: age.key, folder: $work/off-site}}" \
    "$state/quorate.yaml" >"$state/change-log.yaml"
}

serve_from_empty_folder() {
  rm -rf "$work/bot"
  mkdir -m 700 "$work/bot"
  start_bot serve --config "$state/change-log.yaml"
}

# ---- A client deletes a namespace's keys

secret_value=not-for-the-chat

undo_deletion() {
  local intact moment from
  fill_namespace
  keys_of_namespace "${members[0]}" >"$work/namespace"
  # Changes close to the deletion must not pass for a part of it.
  await_writes 20
  intact=$(($(delete_namespace) - 1))
  await_writes 50
  moment=$(ask_for_moment)
  ((moment == intact)) || wrong "\`changes\` names revision $moment, but the last one before the deletion is $intact."
  from=$(acknowledged)
  repair "restore cluster from $moment"
  expect "$card" "revision $moment\b"
  # The restore raises the revision by a billion.
  awk -v moment="$moment" '$3 > moment && $3 < 1e9 { print $1 }' "$work/acknowledged" >"$work/given-up"
  check_restored 'kube-change-log, before a deletion' "$from"
  (($(lacking "$work/given-up" "$work/views/list") == $(wc -l <"$work/given-up"))) || wrong "objects from after revision $moment are there."
  check_namespace
}

# kube-apiserver gives each Event a lease. Every third ConfigMap gets a second version.
fill_namespace() {
  local number
  send_object /api/v1/namespaces '"metadata": {"name": "shop"}'
  for number in {1..90}; do
    send_object /api/v1/namespaces/shop/configmaps "\"metadata\": {\"name\": \"item-$number\"}"
    send_object /api/v1/namespaces/shop/secrets "\"metadata\": {\"name\": \"item-$number\"}, \"stringData\": {\"password\": \"$secret_value\"}"
    send_object /api/v1/namespaces/shop/events "\"metadata\": {\"name\": \"item-$number\"}, \"involvedObject\": {\"namespace\": \"shop\"}"
    ((number % 3)) || send_object "/api/v1/namespaces/shop/configmaps/item-$number" \
      "\"metadata\": {\"name\": \"item-$number\"}, \"data\": {\"password\": \"$secret_value\"}" --request PUT
  done
}

send_object() { kube "$1" --header 'Content-Type: application/json' --data "{$2}" "${@:3}" >/dev/null; } # PATH FIELDS CURL-OPTION...

# Prints each key with its value, version, create and mod revision, and lease.
keys_of_namespace() { # HOST
  range_on "$1" '{key: "/registry/", range_end: "/registry0"}' | jq -cS '.kvs[] | select(.key | @base64d | test("/shop(/|$)"))'
}

# Deletes one kind after the other, as a script would. Prints the revision of the first deletion.
delete_namespace() {
  local prefix
  for prefix in configmaps/shop/ events/shop/ namespaces/shop secrets/shop/; do
    lab etcdctl 1 del --prefix "/registry/$prefix" --write-out=json
  done | jq -s '.[0].header.revision'
  [[ -z $(keys_of_namespace "${members[0]}") ]] || stop 2 "the namespace's keys were not deleted."
}

# Prints the revision that the bot proposes.
ask_for_moment() {
  say_as bob changes
  expect "$answer" '/registry/secrets/'
  ! grep -qF -e "$secret_value" -e "$(printf %s "$secret_value" | base64 | head -c 20)" "$work/answer.json" || wrong "\`changes\` shows a value: $answer"
  [[ $answer =~ revert\ keys\ /registry/configmaps/shop/[^\ ]*\ from\ ([0-9]+) ]] || wrong "\`changes\` names no moment to restore: $answer"
  echo "${BASH_REMATCH[1]}"
}

check_namespace() {
  local host lease leases
  leases=$(jq -rs 'map(.lease // empty) | unique[]' "$work/namespace")
  [[ -n $leases && $(wc -l <"$work/namespace") == 271 ]] || stop 2 "the namespace did not have 271 keys, some of them with a lease."
  for host in "${members[@]}"; do
    keys_of_namespace "$host" | cmp -s - "$work/namespace" || wrong "the namespace's keys on $host are not as they were before the deletion."
  done
  # An Event lives for an hour, and kube-apiserver adds a minute in which it reuses the lease.
  for lease in $leases; do expect "$(lab etcdctl 1 lease timetolive "$(printf %x "$lease")")" 'granted with TTL\(3660s\)'; done
  (($(kube /api/v1/namespaces/shop/secrets | jq '.items | length') == 90)) || wrong "kube-apiserver does not list the namespace's Secrets."
}

# ---- All disks are lost

lose_all_disks() {
  start_writing create_config_map
  await_writes 50
  lab break all lose-disk >/dev/null
  restore_latest 'after losing all disks' 1
}

lose_bot_too() {
  start_writing create_config_map
  # The writer has to go on for longer than the loss that is allowed.
  await has_written_past $(($(milliseconds) + 75000))
  stop_bot KILL
  lab break all lose-disk >/dev/null
  serve_from_empty_folder
  restore_latest 'with a new bot' 60
}

has_written_past() { (($(tail -n 1 "$work/acknowledged" | cut -d' ' -f2) > $1)); } # MILLISECONDS

# Nothing is acknowledged while all members are down, so the last line of the writer is from the moment of the loss.
restore_latest() { # TITLE SECONDS-THAT-MAY-BE-LOST
  local from lost
  say_as bob snapshots
  from=$(acknowledged)
  head -n "$from" "$work/acknowledged" >"$work/before-loss"
  tac "$work/before-loss" | awk -v allowed="$2" 'NR == 1 { last = $2 } last - $2 < allowed * 1000 { print $1 }' >>"$work/given-up"
  repair 'restore cluster from latest'
  check_restored "kube-change-log, $1" "$from"
  check_namespace
  # From the last write that is back to the last that was acknowledged.
  lost=$(awk 'FILENAME == ARGV[1] { back[$1]; next } $1 in back { kept = $2 } END { printf "%.1f", ($2 - kept) / 1000 }' "$work/views/list" "$work/before-loss")
  tell "$1, $lost s of writes are missing"
  # What is back is owed from now on.
  sort "$work/given-up" | comm -23 - "$work/views/list" >"$work/gone"
  mv "$work/gone" "$work/given-up"
}

# Each object that is back must also have the resource version that was acknowledged.
check_restored() { # STORY FROM-LINE
  local changed
  check_kubernetes "$@"
  kube /api/v1/namespaces/default/configmaps | jq -r '.items[].metadata | "\(.name | ltrimstr("story-")) \(.resourceVersion)"' >"$work/versions"
  changed=$(awk 'FILENAME == ARGV[1] { now[$1] = $2; next } $1 in now && now[$1] != $3 { print $1; exit }' "$work/versions" "$work/acknowledged")
  [[ -z $changed ]] || wrong "story-$changed has another resource version than was acknowledged."
}
