# Before a script that may lift the mask of its $unit: takes away ours, which is an empty file, and one of
# `systemctl mask --runtime`. systemd knows of it after a reload.
unmask() {
  place=/run/systemd/system.control
  [ -s "$place/$unit" ] || rm -f -- "$place/$unit" || return
  rmdir -- "$place" 2>/dev/null
  systemctl --quiet --no-reload unmask --runtime -- "$unit"
}
