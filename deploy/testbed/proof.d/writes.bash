# shellcheck shell=bash
# The lab logs each acknowledged write as KEY REVISION HOST. A round adds what may happen to some of them:
#   given-up   keys that may be missing, because no disk had them or because a card announced their loss
#   reusable   keys whose revisions the cluster may give out again
#   outages    the length of the log each time that all members were dead

has_logged_beyond() { (($(count_writes) > $1)); } # LENGTH

mark_outage() {
  outage=$(count_writes)
  echo "$outage" >>"$work/outages"
}

give_up() { tee -a "$work/reusable" | give_up_keys; } # the keys on stdin

# A write that no member serves may still be on a disk. Keys appear literally in the log and in the database.
keys_on_disk() { # MEMBER
  { cat "$(log_of "$1")"/*.wal "$(data_of "$1")"/member/snap/{db,*.snap} 2>/dev/null || true; } | tr -d '\0' \
    | { LC_ALL=C grep -E --text --only-matching '(_coreos\.com/)?load/[bw][1-9]/[0-9]{16}(-dir|-ttl)?' || true; } | sort -u
}

# Reads only this member's own copy.
range_of() { lab etcdctl "$1" get '' --from-key --consistency=s --write-out=json 2>>"$work/complaints"; } # MEMBER

# A healthy member counts for what it serves. If a member came back empty and voted, etcd itself may have dropped
# another member's last writes before the bot was asked, although the log still shows them.
keys_held_by() { # MEMBER
  local range
  if ! is_etcd_2 && serves "$1" && range=$(range_of "$1"); then jq -r '.kvs[]?.key | @base64d' <<<"$range" | sort; else keys_on_disk "$1"; fi
}

give_up_what_no_member_has() {
  local member
  head -n "$outage" "$state/acknowledged" | cut -d' ' -f1 | sort >"$work/before"
  for member in "${members[@]}"; do keys_held_by "$member"; done | sort -u | comm -23 "$work/before" - | give_up
}

remarks() { jq -r '.remarks[]' "$work/card.json"; }

card_announces_loss() { [[ $(remarks | sed -E 's/nothing (is|will be) lost|loses nothing|no write is lost//gi') =~ (is|are|be)\ lost|not\ be\ in\ the\ recovered\ cluster ]]; }

# What was acknowledged before the snapshot was asked for must be in it, and so must all up to the revision on the card.
give_up_what_the_snapshot_lacks() {
  local revision
  card_announces_loss || [[ $(remarks) == *'The data goes back to '* ]] || return 0
  revision=$(remarks | sed -n 's/.* snapshot .*, and has revision \([0-9]*\).*/\1/p; s/^The data goes back to .*revision \([0-9]*\).*/\1/p' | head -n 1)
  [[ -n $revision ]] || flaw broken "the card names no revision of the snapshot: $(remarks)"
  awk -v from="$before_snapshot" -v same="$end_of_snapshot_history" -v to="$outage" -v revision="${revision:-0}" \
    'NR > from && NR <= to && (NR > same || $2 > revision) { print $1 }' "$state/acknowledged" >"$work/after-snapshot"
  if [[ $(remarks) =~ revision\ goes\ back ]]; then give_up; else give_up_keys; fi <"$work/after-snapshot"
}

# Members that came back with empty or old disks serve clients as a cluster of their own, until the plan stops them.
give_up_what_stale_members_took() {
  ((${#stale[@]} == 2)) && card_announces_loss || return 0
  awk -v from="$outage" -v stale="${stale[*]}" 'NR > from && index(stale, $3) { print $1 }' "$state/acknowledged" | give_up
}

owed_keys() { awk 'FILENAME == ARGV[1] { gone[$1]; next } !($1 in gone) { print $1 }' "$state/given-up" "$state/acknowledged" | sort; }

# Prints the first write whose revision is not above all that its client had seen, and all from before the last outage.
revision_that_went_back() {
  awk 'FILENAME == ARGV[1] { reusable[$1]; next }
    FILENAME == ARGV[2] { outage[$1]; next }
    !($1 in reusable) {
      client = substr($1, index($1, "load/"), 7)
      before = last[client] > floor ? last[client] : floor
      if ($2 <= before) { print "revision " $2 " came after " before; exit }
      last[client] = $2
      if ($2 > highest) highest = $2
    }
    FNR in outage { floor = highest }' "$work/reusable" "$work/outages" "$state/acknowledged"
}
