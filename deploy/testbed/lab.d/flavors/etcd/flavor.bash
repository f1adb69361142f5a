# shellcheck shell=bash disable=SC2034  # the lab reads the names
# Debian's own etcd.service. Settings are in its EnvironmentFile, which overrides Environment= in any drop-in.

etcd_unit=etcd.service
etcd_data=/var/lib/etcd/default
# With Restart=on-abnormal, any exit code counts as a normal end, even a failure.
after_failure='fails and is left alone'

write_settings() { # HOST TOKEN
  { settings_of "$1" "$2"; v2_setting; } | as_environment | sed 's/=\(.*\)/="\1"/' >>"$(root_of "$1")/etc/default/etcd"
}
