# on-data.sh: stands before each script that writes data, in its shell; the first argument is the data directory. Gives
# it `as_owner COMMAND...`. The directory, or the way there, is mostly in the hands of the user that etcd runs as, and
# whoever has broken into etcd could lay a link where root is about to write. So root writes only where nobody else can,
# and elsewhere that user does. Exit 3: nothing was changed.
PATH=/usr/sbin:/usr/bin:/sbin:/bin:/usr/local/bin:/opt/bin; export PATH
LC_ALL=C; export LC_ALL
set -u
umask 077
cd /
no() { echo "$1" >&2; exit 3; }
in_pod() { [ -n "${QUORATE_IN_POD:-}" ]; }
echo begun

in_pod || command -v namei >/dev/null || no "there is no namei on this host"
# Of all directories and links on the way: the first user who is not root, or one of root's that others may write in.
keeper_of() {
  ! in_pod || return 0 # A helper has the security context of etcd, and no volume but this one.
  namei -mo -- "$1" | awk '
    length($1) != 10 || $2 == "-" { next }
    $2 != "root" { print $2; exit }
    $1 ~ /^l|t$/ { next }
    substr($1, 9, 1) == "w" || substr($1, 6, 1) == "w" && $3 != "root" { print "/" $4; exit }'
}
# Whether etcd runs as root here: the data is root's, and the directory that of a user without a process, who lays nothing.
is_roots() {
  { [ -O "$1/member" ] || is_written_by_root "$1"; } && [ ! -L "$1/member" ] && [ ! -L "$1" ] && [ -z "$(keeper_of "${1%/*}")" ] &&
    ! has_process "$keeper"
}
# Data that was restored for the directory's user, and that an etcd has since used as root. That user cannot read it all.
is_written_by_root() {
  [ -n "$(find "$1/member/wal" "$1/member/snap" -type f -user root -links 1 -print -quit 2>/dev/null)" ] &&
    [ -z "$(find "$1" -type l -print -quit)" ]
}
has_process() { [ -n "$(find /proc -maxdepth 1 -user "$1" -print -quit)" ]; }
keeper=$(keeper_of "$1")
case ${QUORATE_WAL:+$(keeper_of "$QUORATE_WAL")} in
  '' | "$keeper") ;;
  *) no "$QUORATE_WAL and $1 are controlled by different users" ;;
esac
case $keeper in
  /*) no "users other than root can write in ${keeper#/}, on the path to $1; remove that permission (chmod go-w)" ;;
  '' | "$(id -un)") as_owner() { "$@"; } ;;
  *)
    group=$(id -g -- "$keeper" 2>/dev/null) || group=65534
    as_owner() { setpriv --reuid="$keeper" --regid="$group" --clear-groups --no-new-privs -- "$@"; }
    ! is_roots "$1" || as_owner() { "$@"; } ;;
esac

