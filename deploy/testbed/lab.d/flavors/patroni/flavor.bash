# shellcheck shell=bash disable=SC2034  # the lab reads the names
# The layout of Ansible roles for Patroni: a unit in /etc that starts etcd through a shell, and variables under a section header.

etcd_unit=etcd.service
etcd_data=/var/lib/etcd
after_failure='restarts until it meets its start limit'

write_settings() { # HOST TOKEN
  mkdir -p "$(root_of "$1")/etc/etcd"
  {
    echo '[member]'
    all_settings_of "$1" "$2" | as_environment | sed 's/=\(.*\)/="\1"/'
  } >"$(root_of "$1")/etc/etcd/etcd.conf"
}
