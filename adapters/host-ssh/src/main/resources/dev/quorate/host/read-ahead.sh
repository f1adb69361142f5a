# read-ahead.sh DIRECTORY: reads the member's database from its first byte to its last, so that the kernel has it in memory.
# Changes nothing, and prints nothing of it.
PATH=/usr/sbin:/usr/bin:/sbin:/bin; export PATH
set -u
database=$1/member/snap/db
[ -f "$database" ] || exit 0
# Each part twice: where memory is short, Linux drops first what was read only once.
for at in $(seq 0 64 $(($(stat -L -c %s -- "$database") >> 20))); do
  for _ in 1 2; do dd if="$database" of=/dev/null bs=1M skip="$at" count=64 status=none; done
done
