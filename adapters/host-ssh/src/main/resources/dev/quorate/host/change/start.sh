# start.sh UNIT MASK: asks systemd to start the unit and does not wait; MASK is `lift` or `leave`. It lifts a start lock, but
# with `lift` a kubelet starts without a pod that is locked. Exit 3: no, and nothing was changed; 4: half done, as when the
# mask is gone and systemd does not read its files again.
PATH=/usr/sbin:/usr/bin:/sbin:/bin; export PATH
LC_ALL=C; export LC_ALL
set -u
unit=$1 mask=$2
echo begun

unchanged=3
if [ "$mask" = lift ]; then unchanged=4; unmask && systemctl daemon-reload || exit 4; fi
if is_locked && [ "$unit $mask" != 'kubelet.service lift' ]; then
  unchanged=4
  # Without an API server, a running kubelet may overlook a new manifest.
  [ "$unit" != kubelet.service ] || systemctl stop --quiet --job-mode=ignore-requirements -- "$unit" || exit 4
  unlock || exit 4
fi
# Starts are counted (StartLimitBurst), those that somebody asks for too: after a crash loop systemd would refuse this one.
systemctl reset-failed --quiet -- "$unit" 2>/dev/null
systemctl start --quiet --no-block -- "$unit" || exit "$unchanged"
echo "systemd was asked to start $unit"
