# restore-data.sh DIRECTORY SNAPSHOT PROGRAM OWNER NAME LIST TOKEN PEERURL BUMP IDS: makes DIRECTORY/member from the snapshot
# file of that name in it, or from a database that was set aside, member.SUFFIX/snap/db. It gets its name last: where it
# is, it is whole. IDS is the record in its log that says whose log it is, in hex.
# Exit 3: no, and nothing was changed; 4: half done.
directory=$1 source=$2 snapshot=$1/$2 program=$3 owner=$4 name=$5 list=$6 token=$7 url=$8 bump=$9
shift 9
ids=$1
member=$directory/member part=$directory/.restored-$token
half() { echo "$1" >&2; exit 4; }
is_ours() {
  for log in "$1"/*.wal; do
    case $(head -c 256 -- "$log" | od -An -v -tx1 | tr -d ' \n') in *"$ids"*) return 0 ;; *) return 1 ;; esac
  done
}
give() { [ "$owner" = root ] || as_owner chown -- "$owner:" "$directory" || half "$member is restored, but $directory could not be given to $owner"; }

# In a pod, the tool has run in a container of its own. Its result is kept after a failure, because it cannot run again.
# The log moves last, since the log is what shows that the step is done.
move_into_place() {
  wal=${QUORATE_WAL:-$member/wal}
  [ ! -e "$wal" ] || is_ours "$wal" || no "$wal already exists; move it aside first"
  if [ ! -e "$member" ] && [ ! -L "$member" ]; then
    [ -f "$part/member/snap/db" ] || no "$program has left no restored data in $part"
    is_ours "$part/member/wal" || no "$program restored a member with another id than planned"
    sync -f -- "$part" || no "the data could not be synced to disk"
    mv -nT -- "$part/member" "$member"
    [ ! -e "$part/member" ] || no "$part/member could not be renamed to $member"
  fi
  if [ ! -e "$wal" ]; then
    is_ours "$member/wal" 2> /dev/null || no "$member already exists; move it aside first"
    mkdir -p -- "${wal%/*}" && mv -T -- "$member/wal" "$wal" || half "the log could not be moved to $wal"
  fi
  sync -f -- "$member" || half "$member could not be synced to disk"
  discard_restore "$directory" "$source" "$token" || half "$member is restored, but the temporary files could not be deleted"
}
finish() { echo "$member is restored from $snapshot as member $name of a new cluster"; exit 0; }

in_pod || id -- "$owner" >/dev/null 2>&1 || no "there is no user $owner"
[ -d "$directory" ] || no "$directory does not exist"
await_turn "$directory"
if in_pod; then move_into_place; finish; fi
use_tool "$directory" "$program" "$owner" rw
if [ -e "$member" ] || [ -L "$member" ]; then
  is_ours "${QUORATE_WAL:-$member/wal}" || no "$member already exists; move it aside first"
  give
  echo "$member is already restored"
  exit 0
fi
[ -f "$snapshot" ] || no "$snapshot does not exist"

trap 'as_owner rm -rf -- "$part"' EXIT
trap 'exit 3' HUP INT TERM
as_owner rm -rf -- "$part"
set -- snapshot restore "$snapshot" --name "$name" --initial-cluster "$list" --initial-cluster-token "$token" \
  --initial-advertise-peer-urls "$url" --data-dir "$part"
# Only a snapshot ends with a checksum.
case $snapshot in "$directory"/member.*/snap/db) set -- "$@" --skip-hash-check ;; esac
[ "$bump" = 0 ] || set -- "$@" --bump-revision "$bump" --mark-compacted
said=$(tool "$@" 2>&1 9<&-) || no "$program could not restore: $(printf '%s\n' "$said" | grep . | tail -n 1)"
is_ours "$part/member/wal" || no "$program restored a member with another id than planned; the partial result was discarded"
# What is around it stays root's where root works: nobody comes near it before it has its name.
as_owner chmod 0700 -- "$part/member" && as_owner chown -R -- "$owner:" "$part/member" ||
  no "the owner of $part could not be changed to $owner; the partial result was discarded"
as_owner sync -f -- "$part" || no "the data could not be synced to disk; the partial result was discarded"
trap '' HUP INT TERM
if [ -n "${QUORATE_WAL:-}" ]; then
  [ ! -e "$QUORATE_WAL" ] || no "$QUORATE_WAL already exists; move it aside first"
  as_owner mv -T -- "$part/member/wal" "$QUORATE_WAL" && sync -f -- "$QUORATE_WAL" || half "the log could not be moved to $QUORATE_WAL"
fi
as_owner mv -nT -- "$part/member" "$member"
[ ! -e "$part/member" ] || no "$part/member could not be renamed to $member; the partial result was discarded"
sync -- "$directory"
give
finish
