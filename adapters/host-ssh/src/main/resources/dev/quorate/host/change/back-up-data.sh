# back-up-data.sh DIRECTORY SUFFIX ETCDCTL: has `etcdctl backup` write what the v2 store of the member in DIRECTORY holds,
# running or not, to DIRECTORY/backup.SUFFIX, and puts the checksums of all files there into DIRECTORY/backup.SUFFIX.sha256, which gets
# its name last: where it is, the backup is whole. Exit 3: no, and nothing was changed; 4: the backup has its name and its
# checksums do not yet, saying it again gives it to them.
directory=$1 suffix=$2 etcdctl=$3
to=$directory/backup.$suffix sums=$directory/backup.$suffix.sha256
part=$directory/.backup.$suffix.part
checksums() { as_owner sh -c 'cd -- "$0" && find . -type f -print0 | sort -z | xargs -0r sha256sum -- > "$1"' "$1" "$2"; }
fits() { as_owner sh -c 'cd -- "$0" && sha256sum --check --status -- "$1"' "$1" "$2"; }
has_log() { for log in "$1"/member/wal/*.wal; do [ -s "$log" ] && return 0; done; return 1; }

has_log "$directory" || no "$directory has no write-ahead log in member/wal"
# Another of ours may still be at work here, even one for the same whose connection broke: what it makes is waited for.
exec 9< "$directory"
flock 9 || no "$directory could not be locked"
if [ -e "$to" ] && [ -e "$sums" ]; then
  fits "$to" "$sums" || no "$to does not match its checksums; inspect it, then move it and its checksum file elsewhere"
  echo "$to is there already"
  exit 0
fi
[ ! -e "$sums" ] || no "$sums exists without a backup; inspect it, then move it elsewhere"
if [ -e "$to" ]; then
  [ -e "$part.sha256" ] && fits "$to" "$part.sha256" || no "$to exists without checksums; inspect it, then move it elsewhere"
else
  command -v "$etcdctl" >/dev/null || no "there is no etcdctl on this host"
  # The log is written anew, in a file that may take 64 MB from its first entry on.
  needed=$(du -sk -- "$directory/member" | cut -f1)
  free=$(df -Pk -- "$directory" | awk 'END { print $4 }')
  [ "$free" -gt $((needed + 81920)) ] || no "a backup needs $((needed / 1024 + 80)) MiB in $directory, $((free / 1024)) are free"

  trap 'as_owner rm -rf -- "$part" "$part.sha256"' EXIT
  trap 'exit 3' HUP INT TERM
  as_owner rm -rf -- "$part" "$part.sha256"
  # Later etcdctl take the variable for a word of their own; that of etcd 2 does not know it.
  said=$(as_owner env -i PATH="$PATH" ETCDCTL_API=2 "$etcdctl" backup --data-dir "$directory" --backup-dir "$part" 2>&1 9<&-) \
    || no "etcdctl backup failed: $(printf '%s\n' "$said" | grep . | tail -n 1); the partial result was discarded"
  has_log "$part" || no "etcdctl backup wrote no write-ahead log; the partial result was discarded"
  checksums "$part" "$part.sha256" || no "the checksums of the backup could not be written; nothing was kept"
  as_owner sync -f -- "$part.sha256" || no "the backup could not be synced to disk; the partial result was discarded"
  trap '' HUP INT TERM
  as_owner mv -T -- "$part" "$to" || no "$part could not be renamed to $to; the partial result was discarded"
  trap - EXIT
fi
as_owner mv -T -- "$part.sha256" "$sums" || { echo "$to is complete, but its checksum file could not be renamed" >&2; exit 4; }
sync -- "$directory"
echo "$to: $(as_owner cat -- "$sums" | wc -l) files, $(du -sk -- "$to" | cut -f1) KiB, sha256 of its checksums $(
  as_owner sha256sum -- "$sums" | cut -c1-16)"
exit 0
