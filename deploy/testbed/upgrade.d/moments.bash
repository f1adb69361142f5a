# shellcheck shell=bash disable=SC2034,SC2154  # pods.bash and the stories on a StatefulSet share these variables
# Moments that no snapshot holds, so that only a replay of the earlier release's change log brings them back.

change_keys() { lab etcdctl etcd-0 "$@" >/dev/null; } # ARGUMENT... of etcdctl

read_keys() { lab etcdctl "$1" get --prefix "$2" --write-out=json "${@:3}"; } # POD PREFIX [FLAG...]

read_orders() { read_keys etcd-0 orders/ | jq -c '.kvs[]? | {key, value}'; }

# Sets `old_moment` to its revision, and `owed` to the number of writes before it.
write_old_moment() {
  change_keys put orders/1 tea
  change_keys put orders/1 coffee
  head -c 20000 /dev/urandom | change_keys put orders/2
  change_keys put orders/3 milk
  change_keys del orders/3
  owed=$(count_writes)
  read_keys etcd-0 '' >"$work/old-moment.json"
  old_moment=$(jq .header.revision "$work/old-moment.json")
  change_keys put orders/1 water
  change_keys del orders/2
  change_keys put orders/4 juice
  await has_logged_changes_to "$(read_header revision)"
}

# Sets `unwatched_moment`. The earlier release has logged some of its keys, and this one must log the last.
write_unwatched_moment() {
  change_keys put orders/5 soda
  read_orders >"$work/orders"
  unwatched_moment=$(read_header revision)
  change_keys del --prefix orders/
}

expect_no_gap_since() { # REVISION
  await has_logged_changes_to "$(read_header revision)"
  [[ $answer =~ to\ now\ \(revisions\ ([0-9]+) && ${BASH_REMATCH[1]} -le $1 ]] || wrong "the upgrade has left a gap in the change log: $answer"
}

restore_keys_across_upgrade() {
  await is_compacted "$unwatched_moment"
  run_plan "restore keys orders/ from $unwatched_moment"
  read_orders | diff "$work/orders" - || wrong "the keys are not those of revision $unwatched_moment."
  tell "$(wc -l <"$work/orders") keys are back from revision $unwatched_moment, at which no bot ran"
}

is_compacted() { [[ $(read_keys etcd-0 orders/ --rev="$1" 2>&1) == *'has been compacted'* ]]; } # REVISION

restore_old_moment() {
  local pod
  list_lasting_keys <"$work/old-moment.json" >"$work/old-keys"
  rebuild "restore cluster from revision $old_moment"
  for pod in etcd-0 etcd-1 etcd-2; do
    read_keys "$pod" '' --consistency=s | list_lasting_keys | diff "$work/old-keys" - >>"$work/said" \
      || wrong "the keys of $pod are not those of revision $old_moment."
  done
  tell "each pod has exactly the $(wc -l <"$work/old-keys") keys of revision $old_moment, with their values, versions and revisions"
}

# Leaves out the keys that expire, and those written since the restore, which raises the revision by a billion.
list_lasting_keys() { jq -cS '.kvs[] | select(.lease == null and .mod_revision < 1e9)'; }
