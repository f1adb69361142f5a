# shellcheck shell=bash
# Runs on a host of the lab. Lets small units fail in each way, and prints what systemd logs about them.

try() { # NAME LINE...
  printf '%s\n' '[Service]' "${@:2}" >"/run/systemd/system/fault-$1.service"
  systemctl daemon-reload
  systemctl start "fault-$1" 2>/dev/null
}

echo text >/run/no-program
install -m 755 /run/no-program /usr/local/bin/no-program
try exit ExecStart=/bin/false
try limit ExecStart=/bin/false Restart=always
try program ExecStart=/usr/local/bin/absent
try format ExecStart=/usr/local/bin/no-program
try user ExecStart=/bin/true User=absent
try directory ExecStart=/bin/true WorkingDirectory=/absent
try mounts ExecStart=/bin/true ReadWritePaths=/absent
try settings ExecStart=/bin/true EnvironmentFile=/absent
try timeout 'ExecStart=/bin/sleep 60' Type=notify TimeoutStartSec=1
try needs ExecStart=/bin/true '[Unit]' Requires=fault-timeout.service After=fault-timeout.service
try killed 'ExecStart=/bin/sleep 60'
systemctl kill --signal=KILL fault-killed
try stopped 'ExecStart=/bin/sleep 60'
systemctl stop fault-stopped
sleep 3
journalctl --quiet --no-pager --output=cat --unit='fault-*' | grep -v 'restart counter' | awk '!seen[$0]++'
