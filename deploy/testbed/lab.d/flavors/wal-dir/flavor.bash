# shellcheck shell=bash disable=SC2034  # the lab reads the names
# A unit in /etc that runs as etcd and keeps the write-ahead log in a separate directory.

etcd_unit=etcd.service
etcd_data=/var/lib/etcd
etcd_log=/var/lib/etcd-log/wal
after_failure='restarts and fails every 5 s'

write_settings() { # HOST TOKEN
  { all_settings_of "$1" "$2"; echo "wal-dir $etcd_log/"; } | as_environment >"$(root_of "$1")/etc/etcd.env"
  printf '%s\n' '[Unit]' After=network.target '[Service]' Type=notify User=etcd 'StateDirectory=etcd etcd-log' StateDirectoryMode=0700 \
    EnvironmentFile=/etc/etcd.env ExecStart=/usr/bin/etcd Restart=on-failure RestartSec=5 '[Install]' WantedBy=multi-user.target \
    >"$(root_of "$1")/etc/systemd/system/etcd.service"
}
