# read-ahead.sh DIRECTORY: reads the member's database from its first byte to its last, so that the kernel has it in memory.
# Changes nothing, and prints nothing of it.
PATH=/usr/sbin:/usr/bin:/sbin:/bin; export PATH
set -u
[ ! -f "$1/member/snap/db" ] || cat -- "$1/member/snap/db" >/dev/null
