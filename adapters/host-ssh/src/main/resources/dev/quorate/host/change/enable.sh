# enable.sh UNIT WAY: WAY `disable` lets no boot start the unit, WAY `enable` lets it, and lifts the lock of a pod.
# What runs is left as it is; systemd reads its files again. Exit 3: no, and nothing was changed; 4: half done.
PATH=/usr/sbin:/usr/bin:/sbin:/bin; export PATH
LC_ALL=C; export LC_ALL
set -u
unit=$1 way=$2
is() { systemctl is-enabled -- "$unit" 2>/dev/null; }
echo begun

if [ "$unit" = kubelet.service ]; then
  if [ "$way" = enable ]; then from=$parked to=$manifest; else from=$manifest to=$parked; fi
  if [ "$way" = enable ] && { is_locked || [ -d "$manifest" ]; }; then unlock || exit 4; fi
  # A file that somebody left in the parking place keeps a numbered name.
  [ ! -f "$from" ] || [ "$way" = enable -a -e "$to" ] || mv -T --backup=numbered -- "$from" "$to" || exit 3
  sync -- "$to" "${manifest%/*}" || exit 4
  echo "etcd's manifest is $to"
  exit 0
fi

# systemctl cannot do this for a quadlet, whose links a generator makes at each boot. A link to /dev/null in /etc hides one.
if [ -f "/run/systemd/generator/$unit" ]; then
  set -- /run/systemd/generator/*.wants/"$unit"
  [ -L "$1" ] || set -- "/run/systemd/generator/multi-user.target.wants/$unit"
  for generated; do
    link=/etc/systemd/system/${generated#/run/systemd/generator/}
    rm -f -- "$link" && mkdir -p -- "${link%/*}" || exit 4
    if [ "$way" = disable ]; then ln -s /dev/null "$link"; else [ -L "$generated" ] || ln -s "/run/systemd/generator/$unit" "$link"; fi || exit 4
  done
  sync -f /etc/systemd/system && systemctl daemon-reload || exit 4
  echo "$unit is ${way}d"
  exit 0
fi

before=$(is)
systemctl "$way" --quiet -- "$unit"
after=$(is)
# Its exit status is 0 for a unit that is not there, too.
case $way-$after in
  enable-enabled*) ;;
  *- | *-not-found | disable-enabled* | enable-*)
    echo "$unit is ${after:-not known here}" >&2
    [ "$after" = "$before" ] && exit 3 || exit 4 ;;
esac
# The next steps take the data away, which may lie on another disk: after a power cut the link must be gone too.
sync -f /etc/systemd/system || exit 4
echo "$unit is $after"
exit 0
