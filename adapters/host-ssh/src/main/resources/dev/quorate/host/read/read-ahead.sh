# read-ahead.sh DIRECTORY: reads the member's database from its first byte to its last, so that the kernel has it in memory.
# Changes nothing, and prints nothing of it.
PATH=/usr/sbin:/usr/bin:/sbin:/bin; export PATH
set -u
database=$1/member/snap/db
[ -f "$database" ] || exit 0
size=$(stat -L -c %s -- "$database") inode=$(stat -L -c %i -- "$database")
# On a host with enough memory etcd has all of it already.
for comm in $(grep -lsx etcd /proc/[0-9]*/comm); do
  grep -qs " $inode .*/db\$" "${comm%/comm}/maps" || continue
  if awk -v size="$size" '/^RssFile/ { has = $2 * 1024 } END { exit has < 0.95 * size }' "${comm%/comm}/status"; then exit 0; fi
done
# Each part twice: where memory is short, Linux drops first what was read only once.
for at in $(seq 0 64 $((size >> 20))); do
  for _ in 1 2; do dd if="$database" of=/dev/null bs=1M skip="$at" count=64 status=none; done
done
