# shellcheck shell=bash disable=SC2034  # the lab reads the names
# The layout of kubespray's `host` deployment: a unit in /etc that runs as root, with variables in /etc/etcd.env.

etcd_unit=etcd.service
etcd_data=/var/lib/etcd
after_failure='restarts and fails every 10 s'

write_settings() { # HOST TOKEN
  all_settings_of "$1" "$2" | as_environment >"$(root_of "$1")/etc/etcd.env"
}
