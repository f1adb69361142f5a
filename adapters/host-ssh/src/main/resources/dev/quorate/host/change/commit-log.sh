# commit-log.sh DIRECTORY NUMBER OFFSET FOUND SHA256: ends the write-ahead log with stdin (base64) at byte OFFSET of its last
# file. The caller has read that file: its name begins with NUMBER, and FOUND (hex) follows its last whole record. That is unused
# space or half a record, which etcd would cut off too. Exit 3: no, and nothing was changed; 4: nobody knows.
directory=$1 number=$2 offset=$3 found=$4 sha256=$5

# A connection that breaks in the middle looks like an end of file.
records=$(cat)
[ "$(printf %s "$records" | sha256sum)" = "$sha256  -" ] || no "the records for the write-ahead log were damaged in transfer"

for log in "${QUORATE_WAL:-$directory/member/wal}"/????????????????-????????????????.wal; do :; done
case ${log##*/} in "$number"-*) ;; *) no "the last file of the write-ahead log in $directory has changed since I read it" ;; esac
real=$(readlink -f -- "$log") || no "$log cannot be resolved"
[ -z "$(find /proc/[0-9]*/fd -lname "$real" -perm -200 -print -quit 2>/dev/null)" ] || no "a process writes $log; stop it first"
as_owner test -w "$log" || no "the owner of $directory may not write $log"
there=$(as_owner od -An -v -tx1 -j "$offset" -N 8 -- "$log") || no "$log is shorter than it was"
[ "$(printf %s "$there" | tr -d ' \n')" = "$found" ] || no "$log has changed since it was read"
# Not with dd's own seek: below its block size that empties the file.
as_owner truncate -s "$offset" -- "$log" || exit 4
printf %s "$records" | base64 -d | as_owner dd of="$log" iflag=fullblock oflag=append conv=notrunc,fsync status=none || exit 4
echo "all entries in $log are now marked as committed"
