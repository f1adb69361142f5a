# shellcheck shell=bash disable=SC2034  # the lab reads the names
# The layout of "Kubernetes the hard way": a unit in /etc that runs as root, with `--flag value` over many lines.

etcd_unit=etcd.service
etcd_data=/var/lib/etcd
after_failure='restarts and fails every 5 s'

write_settings() { # HOST TOKEN
  {
    printf '[Unit]\nDescription=etcd\nAfter=network.target\n\n[Service]\nType=notify\nExecStart=/usr/bin/etcd'
    all_settings_of "$1" "$2" | while read -r setting; do printf ' \\\n  --%s' "${setting% true}"; done
    printf '\nRestart=on-failure\nRestartSec=5\n\n[Install]\nWantedBy=multi-user.target\n'
  } >"$(root_of "$1")/etc/systemd/system/etcd.service"
}
