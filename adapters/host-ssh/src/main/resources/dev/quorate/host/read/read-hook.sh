# read-hook.sh FILE: prints the script that the preStop hook runs, from etcd's own container. Changes nothing.
# Exit 3: it cannot be read, or is larger than 64 KiB.
PATH=/usr/sbin:/usr/bin:/sbin:/bin; export PATH
set -u
say() { printf '%s\0' "$@"; }

if [ -e "$1" ]; then
  [ -f "$1" ] && [ "$(stat -L -c %s -- "$1")" -le 65536 ] || exit 3
  text=$(base64 <"$1") || exit 3
  say hook "$text"
fi
say end yes
