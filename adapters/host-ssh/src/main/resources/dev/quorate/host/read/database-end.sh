# database-end.sh FILE: prints `begun` and `database BYTES`, then a line of base64 for each line `OFFSET LENGTH` on stdin.
# Changes nothing. Exit 3: there is no such file.
PATH=/usr/sbin:/usr/bin:/sbin:/bin; export PATH
set -u
database=$1
echo begun
[ -f "$database" ] || exit 3
echo "database $(stat -L -c %s -- "$database")"
while read -r offset length; do
  dd if="$database" iflag=skip_bytes,count_bytes,fullblock skip="$offset" count="$length" bs=64K status=none | base64 -w 0
  echo
done
