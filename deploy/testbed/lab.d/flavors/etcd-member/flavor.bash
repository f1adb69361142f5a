# shellcheck shell=bash disable=SC2034,SC2154  # the lab reads the names, and has `choice`
# Container Linux's etcd-member.service, with the drop-in that a Container Linux Config compiles to. Settings are flags.

etcd_unit=etcd-member.service
etcd_data=/var/lib/etcd
after_failure='restarts and fails every 10 s'

write_settings() { # HOST TOKEN
  local directory
  directory=$(root_of "$1")/etc/systemd/system/etcd-member.service.d
  mkdir -p "$directory"
  {
    echo '[Service]'
    etcd_is_from 4 || echo "Environment=\"ETCD_IMAGE_TAG=v${choice[etcd]}\""
    enables_v2 || echo 'UnsetEnvironment=ETCD_ENABLE_V2'
    echo 'ExecStart='
    # shellcheck disable=SC2016  # systemd expands it
    printf '%s' 'ExecStart=/usr/lib/coreos/etcd-wrapper $ETCD_OPTS'
    settings_of "$1" "$2" | while read -r name value; do printf ' \\\n  --%s="%s"' "$name" "$value"; done
    echo
  } >"$directory/20-clct-etcd-member.conf"
}
