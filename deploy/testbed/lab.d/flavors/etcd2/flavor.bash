# shellcheck shell=bash disable=SC2034  # the lab reads the names
# Container Linux's etcd2.service, set up by cloud-init.

etcd_unit=etcd2.service
etcd_data=/var/lib/etcd2
after_failure='restarts and fails every 10 s'

# Container Linux's coreos-cloudinit rewrote this file in /run at each boot. The lab has no cloud-init, so the file is
# in /etc, where it survives a reboot. A 99- drop-in in /run still applies after it.
write_settings() { # HOST TOKEN
  local directory
  directory=$(root_of "$1")/etc/systemd/system/etcd2.service.d
  mkdir -p "$directory"
  {
    echo '[Service]'
    { settings_of "$1" "$2"; v2_setting; } | as_environment | sed 's/.*/Environment="&"/'
  } >"$directory/20-cloudinit.conf"
}
