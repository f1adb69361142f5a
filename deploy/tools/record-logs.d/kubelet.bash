# shellcheck shell=bash
# Runs on a host of the lab. Breaks etcd's static pod in each way, and prints what kubelet logs about it.
set -eu
manifest=/etc/kubernetes/manifests/etcd.yaml
cp $manifest /run/etcd.yaml

keep() { # REGEX
  local tries=60
  systemctl restart kubelet
  until journalctl --quiet --no-pager --output=cat --unit=kubelet | grep -m1 -E "^[EF].*($1)"; do
    ((--tries))
    sleep 1
  done
}

sed 's,image: .*,image: localhost/absent:1,' /run/etcd.yaml >$manifest
keep 'Error syncing.*ErrImage'
sed 's,image: .*,image: localhost/CAPITALS:1,' /run/etcd.yaml >$manifest
keep 'Error syncing.*ImageName'
sed 's,- etcd$,- absent,' /run/etcd.yaml >$manifest
keep 'Error syncing.*ContainerError'
sed 's,^  containers:, containers: [,' /run/etcd.yaml >$manifest
keep 'manifest file'
rm /var/lib/kubelet/config.yaml
keep 'config.yaml: no such'
