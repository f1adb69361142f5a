# look-at-volume.sh DIRECTORY: what look.sh prints of a data directory, from a container that has mounted its volume.
# Changes nothing. Exit 3: this user cannot read it, which must not pass for an empty directory.
PATH=/usr/sbin:/usr/bin:/sbin:/bin; export PATH
LC_ALL=C; export LC_ALL
set -u
say() { printf '%s\0' "$@"; }
no() { echo "$1" >&2; exit 3; }

near=$1
until [ -d "$near" ]; do near=${near%/*}; near=${near:-/}; done
wal=${QUORATE_WAL:-$1/member/wal}
for folder in "$near" "$1/member" "${wal%/*}" "$wal"; do
  [ ! -d "$folder" ] || { [ -x "$folder" ] && ls -- "$folder" >/dev/null; } || no "the user $(id -u) cannot read $folder"
done
free=$(stat -f -c '%a %S' -- "$near") || exit 3
say directory "$1" free "$free"
# A log in a directory of its own counts as a part of `member`.
for file in ${QUORATE_WAL:+"$wal" "$wal".quorate-*}; do [ ! -d "$file" ] || say entry "member${file#"$wal"}"; done
for file in "$wal"/*.wal; do
  [ -f "$file" ] || break
  head -c 256 -- "$file" >/dev/null || exit 3
  say wal "$(head -c 256 -- "$file" | base64)"
  break
done
if [ -d "$1" ]; then
  # BusyBox knows no time of birth. The image knows none of the pod's users by name.
  case $(stat -c %W /) in [0-9]*) birth=%W ;; *) birth=0 ;; esac
  say mode "$(stat -L -c "%a %u $birth %Y %b" -- "$1" "$1"/member "$1"/member/*/* ${QUORATE_WAL:+"$wal"/*} 2>/dev/null)"
  count=0
  for file in "$1"/* "$1"/.[!.]*; do
    if [ "$file" = "$1/proxy" ] && [ -f "$file" ]; then say entry "(start lock)"
    elif [ -e "$file" ] || [ -L "$file" ]; then say entry "${file##*/}"; count=$((count + 1)); fi
    [ $count -lt 500 ] || break
  done
fi
say end yes
