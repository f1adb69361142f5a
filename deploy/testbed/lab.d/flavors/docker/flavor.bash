# shellcheck shell=bash disable=SC2034  # the lab reads the names
# A unit that wraps `docker run`, with flags after the image and a name that does not mention etcd.

etcd_unit=store.service
etcd_data=/var/lib/etcd
after_failure='restarts and fails every 5 s'
engine_packages='docker.io docker-cli'
engine_data=/var/lib/docker

write_settings() { # HOST TOKEN
  install -d --mode=700 --owner=0 --group=0 "$(root_of "$1")$etcd_data"
  write_image_loader "$1" docker.service 'docker load --input'
  cat >"$(root_of "$1")/etc/systemd/system/$etcd_unit" <<UNIT
[Unit]
Wants=docker.service lab-images.service
After=docker.service lab-images.service

[Service]
ExecStartPre=-/usr/bin/docker rm -f etcd
ExecStart=/usr/bin/docker run --name etcd --net host --pull never -v /etc/ssl/etcd:/etc/ssl/etcd:ro \\
  --mount type=bind,source=$etcd_data,target=/data $(etcd_image) etcd $(etcd_data=/data all_settings_of "$1" "$2" | sed 's/^/--/; s/ /=/' | xargs)
ExecStop=/usr/bin/docker stop etcd
Restart=always
RestartSec=5

[Install]
WantedBy=multi-user.target
UNIT
}
