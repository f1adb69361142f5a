# shellcheck shell=bash disable=SC2016,SC2034
about='systemd refuses to start etcd once more'
fault='set_unit [Unit] StartLimitIntervalSec=1h StartLimitBurst=1
  systemctl restart "$unit" 2>/dev/null || true; ! systemctl restart "$unit" 2>/dev/null'
finding=start-limit-hit
cure='start member 10.0.1.2'
