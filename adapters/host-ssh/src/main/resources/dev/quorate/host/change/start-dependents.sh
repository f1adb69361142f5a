# start-dependents.sh 'UNIT...': starts these units and nothing that they require, so never etcd. Exit 3: one does not start.
PATH=/usr/sbin:/usr/bin:/sbin:/bin; export PATH
LC_ALL=C; export LC_ALL
set -fu
# The arguments after the first are those of the look that follows.
# shellcheck disable=SC2086  # names without blanks
set -- $1
echo begun

status=0
for unit; do
  if systemctl is-failed --quiet -- "$unit"; then systemctl reset-failed --quiet -- "$unit"; fi
done
systemctl start --quiet --no-block --job-mode=ignore-requirements -- "$@" || status=3
# A simple service is active from its first moment, even if it exits at once.
sleep 2
for unit; do
  if systemctl is-failed --quiet -- "$unit"; then echo "$unit failed to start; see journalctl -u $unit" >&2; status=3; fi
done
echo "systemd was asked to start $*"
exit "$status"
