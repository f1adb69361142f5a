# receive-snapshot.sh DIRECTORY NAME SHA256: puts what comes on stdin there, whole or not at all, for its owner alone.
# Replaces nothing. Exit 3: no, and nothing was changed.
directory=$1 name=$2 sha256=$3
path=$directory/$name
end_if_there() {
  [ -e "$path" ] || [ -L "$path" ] || return 0
  [ -f "$path" ] && [ "$(as_owner sha256sum -- "$path")" = "$sha256  $path" ] || no "$path already exists with different content"
  echo "$path is there already"
  exit 0
}
# Writes stdin to $part, and prints its hash or `unwritten`.
receive() {
  if in_pod; then
    # BusyBox's tee writes a kilobyte at a time, and reads on when the disk is full.
    dd of="$part" bs=1M status=none && sha256sum < "$part" || echo unwritten
  else
    # The content is hashed while it arrives; the restore reads the file, and compares it with the checksum at its end.
    { { as_owner tee --output-error=exit -- "$part" || echo unwritten >&3; } | sha256sum; } 3>&1
  fi
}
# A helper may be root where only etcd's image names another user, as whom the tool will run.
inherit_owner() { ! in_pod || chown -h -- "$(stat -L -c %u -- "${1%/*}/")" "$1" 2> /dev/null || :; }

[ -d "$directory" ] || { as_owner mkdir -p -- "$directory" && inherit_owner "$directory"; } || exit 3
end_if_there
# Each writes a part of its own, for one whose connection broke may wait for the rest of it for long. Whoever writes a
# part holds a lock on it; the others are what a lost power left.
discard_parts "$directory" "$name"
part=$(as_owner mktemp -- "$directory/.$name.part.XXXXXX") || exit 3
trap 'as_owner rm -f -- "$part"' EXIT
trap 'exit 3' HUP INT TERM
exec 9< "$part"
in_pod || flock 9
# A connection that breaks in the middle looks like an end of file.
case $(receive) in
  "$sha256  -") ;;
  unwritten*) no "$path could not be written; is the disk full?" ;;
  *) no "the content for $path was damaged in transfer; nothing was written" ;;
esac
inherit_owner "$part"
as_owner sync -- "$part" || no "$path could not be synced to disk; nothing was written"
as_owner ln -T -- "$part" "$path" || { end_if_there; exit 3; }
sync -- "$directory"
echo "$path is written, sha256 $sha256"
