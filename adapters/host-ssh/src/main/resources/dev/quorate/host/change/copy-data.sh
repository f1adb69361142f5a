# copy-data.sh DIRECTORY SUFFIX: copies DIRECTORY/member to DIRECTORY/member.SUFFIX and puts the checksums of its files
# into DIRECTORY/member.SUFFIX.sha256, which gets its name last: where it is, the copy is whole. Exit 3: no, and nothing
# was changed; 4: the copy has its name and its checksums do not yet, saying it again gives it to them.
suffix=$2
# 0.tmp or 1.tmp is 64 MB of space for etcd's next log file, and holds no data.
checksums() { as_owner sh -c 'cd -- "$0" && find . -type f ! -name "[01].tmp" -print0 | sort -z | xargs -0r sha256sum -- > "$1"' "$1" "$2"; }
fits() { as_owner sh -c 'cd -- "$0" && sha256sum --check --status -- "$1"' "$1" "$2"; }
# Byte by byte, which is as sure as a second round of checksums and takes a fifth of its time; diff is not on every host.
has_diff() { command -v diff > /dev/null; }
same() { as_owner diff -rq --no-dereference -- "$from" "$part" > /dev/null; }

copy() { # FOLDER UNUSED-FOLDER
  from=$1 directory=${1%/*} to=$1.$suffix sums=$1.$suffix.sha256 part=${1%/*}/.${1##*/}.$suffix.part
  [ -d "$from" ] || no "$from does not exist"
  [ -n "$(find "$from" -type f -print -quit)" ] || no "$from holds no files"
  # Another of ours may still be at work here, even one for the same whose connection broke: what it makes is waited for.
  exec 9< "$directory"
  flock 9 || no "$directory could not be locked"
  if [ -e "$to" ] && [ -e "$sums" ]; then
    fits "$to" "$sums" || no "$to does not match its checksums; inspect it, then move it and its checksum file elsewhere"
    echo "$to is there already"
    return
  fi
  [ ! -e "$sums" ] || no "$sums exists without a copy; inspect it, then move it elsewhere"
  if [ -e "$to" ]; then
    [ -e "$part.sha256" ] && fits "$to" "$part.sha256" || no "$to exists without checksums; inspect it, then move it elsewhere"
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

    trap 'as_owner rm -rf -- "$part" "$part.sha256"' EXIT
    trap 'exit 3' HUP INT TERM
    as_owner rm -rf -- "$part" "$part.sha256"
    # A log segment is 64 MB from its first entry on, nearly all of it zeros: as holes they cost neither space nor the sync.
    # The checksums take longest and only read the original, so they are made meanwhile. In a subshell, whose end comes before our traps.
    (
      checksums "$from" "$part.sha256" &
      as_owner cp -a --sparse=always -- "$from" "$part" || { wait; exit 1; }
      ! has_diff || same || { wait; exit 3; }
      as_owner sync -f -- "$part" || { wait; exit 4; }
      wait $! || exit 2
      has_diff || fits "$part" "$part.sha256" || exit 3
      as_owner sync -f -- "$part.sha256" || exit 4
    )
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
  as_owner mv -T -- "$part.sha256" "$sums" || { echo "$to is complete, but its checksum file could not be renamed" >&2; exit 4; }
  sync -- "$directory"
  echo "$to: $(as_owner cat -- "$sums" | wc -l) files, $(du -sk -- "$to" | cut -f1) KiB, sha256 of its checksums $(
    as_owner sha256sum -- "$sums" | cut -c1-16)"
}

# A log apart from its data comes first: the checksums of `member` say that both are whole.
[ -z "${QUORATE_WAL:-}" ] || copy "$QUORATE_WAL" "$QUORATE_WAL"
copy "$1/member" "$1"
exit 0
