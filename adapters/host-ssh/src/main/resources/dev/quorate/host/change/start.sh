# start.sh UNIT MASK: asks systemd to start the unit and does not wait; MASK is `lift` or `leave`. Exit 3: no, and nothing
# was changed; 4: half done, as when the mask is gone and systemd does not read its files again.
PATH=/usr/sbin:/usr/bin:/sbin:/bin; export PATH
LC_ALL=C; export LC_ALL
set -u
unit=$1 mask=$2
echo begun

if [ "$mask" = lift ]; then unmask && systemctl daemon-reload || exit 4; fi
# Starts are counted (StartLimitBurst), those that somebody asks for too: after a crash loop systemd would refuse this one.
systemctl reset-failed --quiet -- "$unit" 2>/dev/null
systemctl start --quiet --no-block -- "$unit" || { [ "$mask" = leave ] && exit 3 || exit 4; }
echo "systemd was asked to start $unit"
