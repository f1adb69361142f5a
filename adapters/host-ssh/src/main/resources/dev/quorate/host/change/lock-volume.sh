# lock-volume.sh DIRECTORY WAY: in a pod, WAY `lock` keeps etcd from starting with this data directory, and WAY `unlock`
# allows it again. The lock is a file named `proxy`: etcd exits if it finds one, with or without `member` beside it.
# Exit 3: no, and nothing was changed.
PATH=/usr/sbin:/usr/bin:/sbin:/bin; export PATH
LC_ALL=C; export LC_ALL
set -u
directory=$1 way=$2 lock=$1/proxy
no() { echo "$1" >&2; exit 3; }
echo begun

if [ "$way" = unlock ]; then
  [ -f "$lock" ] || exit 0
  rm -- "$lock" || no "$lock could not be deleted"
else
  [ -d "$directory" ] || (umask 077 && mkdir -p -- "$directory") || no "$directory could not be created"
  # An empty file needs no free space.
  [ -f "$lock" ] || { [ ! -e "$lock" ] && true >"$lock"; } || no "$lock could not be created"
fi
sync -- "$directory"
