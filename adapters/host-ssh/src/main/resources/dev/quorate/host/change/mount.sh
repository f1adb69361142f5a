# mount.sh DIRECTORY SOURCE: mounts what the host itself has configured for the directory; SOURCE is `fstab` or `unit`.
# Exit 3: no, and nothing was changed.
PATH=/usr/sbin:/usr/bin:/sbin:/bin; export PATH
LC_ALL=C; export LC_ALL
set -u
directory=$1 source=$2
no() { echo "$1" >&2; exit 3; }
is_mounted() { awk '!/ - autofs / { print $5 }' /proc/self/mountinfo | grep -qxF -- "$directory"; }
cd /
echo begun

if is_mounted; then echo "$directory is mounted already"; exit 0; fi
[ "$(readlink -m -- "$directory")" = "$directory" ] || no "the path $directory contains a symbolic link"
# Such a process would go on writing to files that nobody sees any more.
holder=$(find /proc/[0-9]*/fd -lname "$directory/*" -print -quit 2>/dev/null)
holder=${holder#/proc/}
[ -z "$holder" ] || no "process ${holder%%/*} has open files in $directory, which the mount would hide; stop it first"

if [ "$source" = unit ]; then systemctl start --quiet -- "$directory"; else mount --target "$directory"; fi
is_mounted || no "$directory could not be mounted"
echo "$directory is mounted"
