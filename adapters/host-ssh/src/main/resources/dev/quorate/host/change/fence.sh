# fence.sh UNIT: masks the unit until the next boot and stops it. Exit 3: no, and nothing was changed; 4: half done.
PATH=/usr/sbin:/usr/bin:/sbin:/bin; export PATH
LC_ALL=C; export LC_ALL
set -u
unit=$1
# `systemctl mask --runtime` writes to /run/systemd/system, which a unit file in /etc comes before. Of this place systemd
# reads units before those in /etc. An empty file there is a mask.
place=/run/systemd/system.control
no() { echo "$1" >&2; exit 3; }
load_state() { systemctl show --property=LoadState --value -- "$unit"; }
# In this mode, units with Requires= or PartOf= on it keep running. Those with BindsTo= stop all the same.
stop() { systemctl stop --quiet --job-mode=ignore-requirements -- "$unit"; }
echo begun

shown=$(systemctl show --property=LoadState,ExecStart -- "$unit")
case $shown in *LoadState=not-found*) no "systemd knows no $unit on this host" ;; esac
before=/etc/systemd/system.control/$unit
[ ! -e "$before" ] || no "$before takes precedence over a runtime mask, so I cannot mask the unit; move that file elsewhere, reload systemd and ask again"
[ ! -s "$place/$unit" ] || no "$place/$unit already exists, and I did not create it"
# A masked unit has no ExecStop=, and a container outlives its client. So such a unit is stopped before the mask, too.
unchanged=3
case $shown in
  *docker\ *run\ * | *podman\ *run\ *) unchanged=4; stop || exit 4 ;;
esac
made=
[ -e "$place/$unit" ] || { mkdir -p -- "$place" && : >"$place/$unit" && made=yes; } || exit "$unchanged"
if [ "${made:-$(load_state)}" != masked ] && ! systemctl daemon-reload; then
  # As with less than 16 MB free in /run: the mask is there, and systemd does not know it.
  [ -z "$made" ] || rm -f -- "$place/$unit" || exit 4
  exit "$unchanged"
fi
stop || { echo "$unit is masked, but stopping it failed" >&2; exit 4; }
# A pod outlives its kubelet.
tenths=0
while [ "$unit" = kubelet.service ] && pids=$(pod_processes) && [ -n "$pids" ]; do
  # shellcheck disable=SC2086  # numbers
  case $tenths in 0) kill -TERM $pids ;; 100) kill -KILL $pids ;; esac
  tenths=$((tenths + 1))
  sleep 0.1
done
echo "$unit is stopped, and masked until the next boot"
