# lock.sh UNIT TEXT: keeps a stopped etcd from starting, with a drop-in of this text. Exit 3: no, and nothing was changed;
# 4: half done.
PATH=/usr/sbin:/usr/bin:/sbin:/bin; export PATH
LC_ALL=C; export LC_ALL
set -u
unit=$1 text=$2
directory=/etc/systemd/system.control/$unit.d
echo begun

umask 022
mkdir -p -- "$directory" || exit 3
# A name that systemd overlooks: it does not end in .conf and begins with a dot.
part=$(mktemp -- "$directory/.quorate-XXXXXXXXXX") || exit 3
trap 'rm -f -- "$part"' EXIT
printf %s "$text" >"$part" && chmod 0644 -- "$part" && sync -- "$part" || exit 3
if [ "$unit" = kubelet.service ]; then
  # A file that somebody left in the parking place keeps a numbered name.
  [ ! -f "$manifest" ] || mv -T --backup=numbered -- "$manifest" "$parked" || exit 3
  mkdir -p -- "$manifest" && sync -- "$parked" "${manifest%/*}" || exit 4
fi
mv -fT -- "$part" "$directory/zz-locked-by-quorate.conf" || exit 4
sync -f -- "$directory" && systemctl daemon-reload || exit 4
echo "the start of etcd is locked by $directory/zz-locked-by-quorate.conf"
