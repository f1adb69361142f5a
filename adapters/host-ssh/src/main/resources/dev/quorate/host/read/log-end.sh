# log-end.sh DIRECTORY COUNT USE: how far the data of the member in DIRECTORY goes. Changes nothing. Where USE is
# `stopped`, only that of one that no process runs. Prints `begun`;
# where there is a database, `database BYTES` and what it is asked for of it; a line `file NAME BYTES` for each of the last
# COUNT files of the write-ahead log, `snapshot INDEX` and its members if a start would begin at one, `v2-keys` if that
# has any, an empty line, and all the files as one gzip stream.
# With a line `zeros BYTES`, that many zeros at the end of the stream are left out.
# With a fourth argument INDEX it leaves the database out, and sends the files that may hold that entry and its commit.
# With `replayed` as INDEX or 0 as COUNT, it sends those that the next start reads: all since the newest snapshot.
# DIRECTORY may also be a backup, member.SUFFIX. COUNT is then always 0.
# For a stopped member on a host, a line `stamp HASH` follows `begun`. If that is the fifth argument, nothing else does.
# Exit 3: no. Exit 4: the backup has no write-ahead log.
PATH=/usr/sbin:/usr/bin:/sbin:/bin; export PATH
LC_ALL=C; export LC_ALL
set -u
directory=$1 count=$2 use=$3 index=${4:-} known=${5:-}
no() { echo "$1" >&2; exit 3; }
echo begun

member=$directory/member
case ${directory##*/} in member.*)
  [ -d "$member" ] || member=$directory count=0 QUORATE_WAL=${QUORATE_WAL:+$QUORATE_WAL.${directory##*/member.}} ;;
esac
set -- "${QUORATE_WAL:-$member/wal}"/????????????????-????????????????.wal
[ -f "$1" ] || [ "$member" != "$directory" ] || [ ! -d "$member/snap" ] || exit 4
[ -f "$1" ] || no "$directory has no write-ahead log in member/wal"
first_index() { name=${1%.wal}; echo $((0x${name##*-})); }
if [ "$index" = replayed ] || [ "$count" = 0 ]; then
  for snapshot in "$member"/snap/????????????????-????????????????.snap; do :; done
  while [ -f "$snapshot" ] && [ $# -gt 1 ] && [ "$(first_index "$2")" -le "$(first_index "${snapshot%.snap}")" ]; do shift; done
  count=$#
elif [ -n "$index" ]; then
  while [ $# -gt 1 ] && [ "$(first_index "$2")" -le "$index" ]; do shift; done
  [ "$(first_index "$1")" -le "$index" ] || no "the write-ahead log in $directory begins after entry $index"
  # The commit follows its entry closely, so the next file is rarely worth its 64 MB.
  if [ $# -gt 1 ] && [ "$(first_index "$2")" -le $((index + 1000)) ]; then set -- "$1" "$2"; else set -- "$1"; fi
fi
while [ $# -gt "$count" ]; do shift; done
command -v gzip >/dev/null || no "it has no gzip"

# A process that writes the log: by its open files, and, where it sees another path, by its locks. Readers do not
# count, or two of us would be in each other's way.
real=$(readlink -f -- "$directory") || no "$directory cannot be resolved"
holder=
[ "$use" != stopped ] || holder=$(find /proc/[0-9]*/fd -lname "$real/member/*" -perm -200 -print -quit 2>/dev/null)
holder=${holder#/proc/}
[ -z "$holder" ] || no "process ${holder%%/*} has open files in $directory; stop it first"
for log; do
  [ "$use" = stopped ] || break
  device=$(stat -L -c %d -- "$log")
  key=$(printf '%02x:%02x:%s' $((device >> 8 & 0xfff)) $((device & 0xff | device >> 12 & 0xfff00)) "$(stat -L -c %i -- "$log")")
  while IFS= read -r lock; do
    case $lock in *" $key "*) no "a process holds a lock on $log; stop it first" ;; esac
  done < /proc/locks
done

# Each write sets a file's change time, and no program can set it back. Whole seconds would be too coarse for that.
if [ "$use" = stopped ] && [ -z "${QUORATE_IN_POD:-}" ] && read -r boot </proc/sys/kernel/random/boot_id &&
  files=$(stat -L -c '%n %d %i %s %z' -- "${1%/*}"/*.wal "$member"/snap/* 2>/dev/null); then
  case $files in *.000000000*) ;; *)
    stamp=$(printf %s "$boot $files" | sha256sum)
    echo "stamp ${stamp%% *}"
    [ "$stamp" != "$known  -" ] || exit 0 ;;
  esac
fi

# The database may have gigabytes, and the caller needs a few pages. A line `OFFSET LENGTH` on stdin gives a line of base64.
database=$member/snap/db
if [ -f "$database" ] && [ -z "$index" ]; then
  echo "database $(stat -L -c %s -- "$database")"
  while read -r offset length; do
    dd if="$database" iflag=skip_bytes,count_bytes,fullblock skip="$offset" count="$length" bs=64K status=none | base64 -w 0
    echo
  done
fi

for log; do echo "file ${log##*/} $(stat -L -c %s -- "$log")"; done
for snapshot in "$member"/snap/????????????????-????????????????.snap; do :; done
if [ -f "$snapshot" ]; then
  echo "snapshot $(first_index "${snapshot%.snap}")"
  # The keys of the v2 API are in the same file, and stay on the host. A quote within one of them is escaped.
  grep -aoE '"Path":"/0/members/[0-9a-f]+/raftAttributes",[^}]*' -- "$snapshot" | head -n 100
  ! grep -qF '"Path":"/1/' -- "$snapshot" || echo v2-keys
fi
# etcd allocates 64 MB for a file at once. Comparing its unused end takes a tenth of the time of packing it. BusyBox's
# cmp has no -i, and is slower than its tr. The word `end` shows that all was read; ZW5k is that word in base64.
size=$(stat -L -c %s -- "$log")
if cmp -s -i 0 /dev/null /dev/null 2>/dev/null; then
  is_unused_from() { cmp -s -i "$1:0" -n $((size - $1)) -- "$log" /dev/zero; }
else
  is_unused_from() {
    [ "$({ dd if="$log" bs=256K skip=$(($1 / 262144)) status=none && printf end; } | tr -d '\000' | head -c 4 | base64)" = ZW5k ]
  }
fi
for used in 262144 2097152 8388608 33554432; do
  [ "$used" -lt "$size" ] && is_unused_from "$used" 2>/dev/null || continue
  printf 'zeros %d\n\n' $((size - used))
  { while [ $# -gt 1 ]; do cat -- "$1"; shift; done; dd if="$1" bs=256K count=$((used / 262144)) iflag=fullblock status=none; } | gzip -1
  exit
done
echo
cat -- "$@" | gzip -1
