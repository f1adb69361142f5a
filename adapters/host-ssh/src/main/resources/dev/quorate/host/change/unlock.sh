# Before a script that starts etcd on purpose: takes away what lock.sh has left for its $unit, and gives a pod its manifest back.
lock_file() { echo "/etc/systemd/system.control/$unit.d/zz-locked-by-quorate.conf"; }
is_locked() { [ -e "$(lock_file)" ]; }
unlock() {
  if [ "$unit" = kubelet.service ]; then
    # A playbook may have copied its manifest into that directory.
    [ ! -d "$manifest" ] || rmdir -- "$manifest" 2>/dev/null || mv -T --backup=numbered -- "$manifest" "$parked.locked" || return
    [ -e "$manifest" ] || mv -T -- "$parked" "$manifest" || return
    sync -- "${manifest%/*}" || return
  fi
  lock=$(lock_file)
  rm -f -- "$lock" || return
  rmdir -- "${lock%/*}" 2>/dev/null
  sync -f /etc/systemd && systemctl daemon-reload || return
  echo "the start lock is lifted"
}
