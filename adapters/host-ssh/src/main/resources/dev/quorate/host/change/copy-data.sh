# copy-data.sh DIRECTORY SUFFIX: copies DIRECTORY/member to DIRECTORY/member.SUFFIX and puts the checksums of its files
# into DIRECTORY/member.SUFFIX.cksum, which gets its name last: where it is, the copy is whole. Exit 3: no, and nothing
# was changed; 4: the copy has its name and its checksums do not yet, saying it again gives it to them.
suffix=$2
# A CRC finds accidental damage at a small part of SHA-256's cost. No hash beside the copy would stop a forger.
# 0.tmp or 1.tmp is 64 MB of space for etcd's next log file, and holds no data.
checksums() {
  as_owner sh -c 'cd -- "$0" && find . -type f ! -name "[01].tmp" -print0 | sort -z | xargs -0r "$1" --' "$1" "${kind%sum}sum"
}
fits() {
  case $2 in
    *.sha256) as_owner sh -c 'cd -- "$0" && sha256sum -c -- "$1"' "$1" "$2" > /dev/null 2>&1 ;;
    *) found=$(checksums "$1") && [ -n "$found" ] && [ "$found" = "$(as_owner cat -- "$2")" ] ;;
  esac
}
# Byte by byte; diff is not on every host, and BusyBox's lacks these options.
has_diff() { ! in_pod && command -v diff > /dev/null; }
same() { as_owner diff -rq --no-dereference --exclude='[01].tmp' -- "$from" "$part" > /dev/null; }

# Makes $part and its checksums, verified and on disk. A subshell, whose end comes before our traps.
make_part() (
  trap wait EXIT
  { found=$(checksums "$from") && printf '%s\n' "$found" | as_owner tee -- "$draft" > /dev/null; } &
  summing=$!
  # A log segment is 64 MB from its first entry on, nearly all of it zeros: as holes they cost neither space nor the sync.
  if in_pod; then set --; else set -- --sparse=always; fi
  { as_owner cp -a "$@" -- "$from" "$part" || exit 1; ! has_diff || same || exit 3; } &
  # The disk takes longest, and by itself the kernel would begin to write late. It reports an error to one sync only.
  while sleep 0.05 && kill -0 $! 2> /dev/null; do as_owner sync -f -- "$directory" || exit 4; done
  wait $! || exit
  wait $summing || exit 2
  has_diff || fits "$part" "$draft" || exit 3
  as_owner sync -f -- "$part" || exit 4
)

# rename-data.sh moves the notes of Bitnami's scripts with the data, so a copy that is put back needs its own.
copy_notes() {
  for note in "$directory/member_id" "$directory/../member_removal.log"; do
    [ ! -f "$note" ] || { cp -p -- "$note" "$note.$suffix" && sync -- "$note.$suffix"; } || return
  done
}

copy() { # FOLDER UNUSED-FOLDER
  from=$1 directory=${1%/*} to=$1.$suffix part=${1%/*}/.${1##*/}.$suffix.part
  [ -d "$from" ] || no "$from does not exist"
  [ -n "$(find "$from" -type f -print -quit)" ] || no "$from holds no files"
  await_turn "$directory"
  # A copy that has checksums of sha256sum keeps them. Debian's BusyBox has no cksum.
  kind='cksum'
  command -v cksum > /dev/null || kind=sha256
  if [ -e "$to.sha256" ] || { [ -e "$to" ] && [ -e "$part.sha256" ]; }; then kind=sha256; fi
  sums=$to.$kind draft=$part.$kind
  if [ -e "$to" ] && [ -e "$sums" ]; then
    fits "$to" "$sums" || no "$to does not match its checksums; inspect it, then move it and its checksum file elsewhere"
    echo "$to is there already"
    return
  fi
  [ ! -e "$sums" ] || no "$sums exists without a copy; inspect it, then move it elsewhere"
  if [ -e "$to" ]; then
    [ -e "$draft" ] && fits "$to" "$draft" || no "$to exists without checksums; inspect it, then move it elsewhere"
  else
    # A process that holds the directory: by its open files, and, where it sees another path, by its locks on the log.
    real=$(readlink -f -- "$2") || no "$directory cannot be resolved"
    holder=$(holders_of "$real" | head -n 1)
    [ -z "$holder" ] || no "process $holder has open files in $directory; stop it first"
    for log in "$from"/wal/*.wal "$from"/*.wal; do
      [ -f "$log" ] || continue
      device=$(stat -L -c %d -- "$log")
      key=$(printf '%02x:%02x:%s' $((device >> 8 & 0xfff)) $((device & 0xff | device >> 12 & 0xfff00)) "$(stat -L -c %i -- "$log")")
      while IFS= read -r lock; do
        case $lock in *" $key "*) no "a process holds a lock on $log; stop it first" ;; esac
      done < /proc/locks
    done
    needed=$(du -sk -- "$from" | cut -f1)
    free=$(df -Pk -- "$directory" | awk 'END { print $4 }')
    [ "$free" -gt $((needed + 16384)) ] || no "a copy needs $((needed / 1024 + 16)) MiB in $directory, $((free / 1024)) are free"

    trap 'as_owner rm -rf -- "$part" "$draft"' EXIT
    trap 'exit 3' HUP INT TERM
    as_owner rm -rf -- "$part" "$draft" "$part.sha256"
    make_part
    case $? in
      0) ;;
      2) no "the checksums of $from could not be written; nothing was kept" ;;
      3) no "the copy of $from differs from it; the partial result was discarded" ;;
      4) no "the copy of $from could not be synced to disk; the partial result was discarded" ;;
      *) no "$from could not be copied completely; the partial result was discarded" ;;
    esac
    trap '' HUP INT TERM
    as_owner mv -T -- "$part" "$to" || no "$part could not be renamed to $to; the partial result was discarded"
    trap - EXIT
  fi
  if in_pod && [ "${from##*/}" = member ]; then copy_notes || exit 4; fi
  as_owner mv -T -- "$draft" "$sums" || { echo "$to is complete, but its checksum file could not be renamed" >&2; exit 4; }
  sync -- "$directory"
  echo "$to: $(as_owner cat -- "$sums" | wc -l) files, $(du -sk -- "$to" | cut -f1) KiB, sha256 of its checksums $(
    as_owner sha256sum -- "$sums" | cut -c1-16)"
}

# A log apart from its data comes first: the checksums of `member` say that both are whole.
[ -z "${QUORATE_WAL:-}" ] || copy "$QUORATE_WAL" "$QUORATE_WAL"
copy "$1/member" "$1"
exit 0
