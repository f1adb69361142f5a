# shellcheck shell=bash disable=SC2034  # the lab reads the names
# A podman quadlet. podman reads the variables from a file, mounts the data at another path, and logs to its own file.

etcd_unit=etcd.service
etcd_data=/var/lib/etcd
after_failure='restarts and fails every 5 s'
engine_packages='podman crun'
engine_data=/var/lib/containers

write_settings() { # HOST TOKEN
  local root
  root=$(root_of "$1")
  mkdir -p "$root"/etc/{containers/systemd,ssl/etcd}
  install -d --mode=700 --owner=0 --group=0 "$root$etcd_data"
  etcd_data=/etcd-data all_settings_of "$1" "$2" | as_environment >"$root/etc/etcd.env"
  write_image_loader "$1" network.target 'podman load --input'
  cat >"$root/etc/containers/systemd/etcd.container" <<UNIT
[Unit]
Wants=lab-images.service
After=lab-images.service

[Container]
Image=$(etcd_image)
Pull=never
Exec=etcd
Network=host
EnvironmentFile=/etc/etcd.env
Volume=$etcd_data:/etcd-data
Volume=/etc/ssl/etcd:/etc/ssl/etcd:ro
LogDriver=k8s-file
CgroupsMode=disabled

[Service]
Restart=always
RestartSec=5
UNIT
}

enable_etcd() { printf '\n[Install]\nWantedBy=multi-user.target\n' >>"$(root_of "$1")/etc/containers/systemd/etcd.container"; } # HOST
