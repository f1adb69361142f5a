# change-owner.sh DIRECTORY USER: gives the data directory, `member` in it and a separate log to the user. Whoever has
# broken into etcd could lay a link to a file of root's there, so none is followed. Exit 3: no, and nothing was changed;
# 4: half done.
PATH=/usr/sbin:/usr/bin:/sbin:/bin; export PATH
LC_ALL=C; export LC_ALL
set -u
directory=$1 user=$2
no() { echo "$1" >&2; exit 3; }
cd /
echo begun

id -u -- "$user" >/dev/null 2>&1 || no "there is no user $user"
command -v namei >/dev/null || no "there is no namei on this host"
[ -d "$directory" ] || no "$directory does not exist"
set --
for place in "$directory" "$directory/member" ${QUORATE_WAL:+"$QUORATE_WAL"}; do
  [ -e "$place" ] || continue
  [ -z "$(namei -mo -- "$place" | awk '$1 ~ /^l/ && $2 != "root"')" ] || no "the path $place contains a symbolic link that root does not own"
  [ "$place" != "$directory" ] || continue
  [ ! -L "$place" ] || no "$place is a link"
  shared=$(find "$place" -xdev -type f -links +1 ! -user "$user" -print -quit)
  [ -z "$shared" ] || no "a file in $place has a second name (a hard link); see \`find $place -type f -links +1\`"
  set -- "$@" "$place"
done

chown -h -- "$user:" "$directory/." || no "the owner of $directory could not be changed to $user"
# -execdir names each file from its own directory, so a folder on the way cannot be swapped for a link meanwhile.
[ $# = 0 ] || find "$@" -xdev \( -type d -o -type f -links 1 \) ! -user "$user" -execdir chown -h -- "$user:" {} + || exit 4
echo "$directory belongs to $user"
