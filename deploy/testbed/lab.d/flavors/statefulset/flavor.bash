# shellcheck shell=bash disable=SC2034,SC2154 source-path=SCRIPTDIR  # the lab reads the names, and has `state` and `choice`
# etcd as a StatefulSet of three pods, or of one. The hosts are four nodes of a real Kubernetes, and those without a pod are spare.

etcd_unit=kubelet.service
engine_packages='containerd catatonit busybox-static'
engine_data=/var/lib/containerd
# Room for a database of 500 MB, its log, a snapshot and the restored copy. The disks are sparse files.
host_disk=4G

# shellcheck source=control-plane.bash
source "$parts/flavors/statefulset/control-plane.bash"
# shellcheck source=pods.bash
source "$parts/flavors/statefulset/pods.bash"
# shellcheck source=charts.bash
source "$parts/flavors/statefulset/charts.bash"
# shellcheck source=faults.bash
source "$parts/flavors/statefulset/faults.bash"

# The control plane's programs are in the layer too, though no host runs them.
add_to_layer() { # TREE
  [[ $(uname -m) == x86_64 ]] || fail "The lab has Kubernetes for amd64 only."
  local into=$1/opt/kubernetes program
  unpack_conda linux-64/kubernetes-node-1.34.3-h6950dcc_0.conda d1f62e267993e810823d9feecd9937b0295115d285a703e345630a9df4131c16 "$into" bin/kubelet
  unpack_conda linux-64/kubernetes-server-1.34.3-h6950dcc_0.conda 631a0431adb3dde7c9599b4dc0f8b8b2c53d2c7bb3b1dc558f66adef0024c907 "$into" \
    bin/kube-{apiserver,controller-manager,scheduler}
  unpack_conda linux-64/kubernetes-client-1.34.3-h6950dcc_0.conda 1d64241b9bc5bd6513094543b98e19ce80918b9df392cee6e001aebaafadcc8e "$into" bin/kubectl
  unpack_conda linux-64/coredns-1.8.4-ha8f183a_0.tar.bz2 c08a38880c25d4e5ac2be81f308530d3be55a25b7ee6cbeea67552a449273c7e "$into" bin/coredns
  # Debian's containerd looks in /usr/lib/cni.
  unpack_conda linux-64/cni-plugins-1.3.0-ha8f183a_0.conda 0bc7985c802700112d0e6de90bebf300518a7bf68d2767b5654ce7f90bc98245 "$1/usr" \
    lib/cni/{bridge,host-local,loopback}
  mv "$into/bin/kubelet" "$1/usr/bin/"
  pack_image "$1/usr/share/images/pause.tar" localhost/pause:1 '["catatonit","-P"]' "$1" usr/bin/catatonit
  install -D "$1/usr/bin/busybox" "$1/busybox/usr/bin/busybox"
  ln -s usr/bin "$1/busybox/bin"
  for program in $("$1/usr/bin/busybox" --list | grep -vx busybox); do ln -s busybox "$1/busybox/usr/bin/$program"; done
  pack_image "$1/usr/share/images/busybox.tar" docker.io/library/busybox:1.37 null "$1/busybox" bin usr
  rm -r "$1/busybox"
}

before_hosts() { start_control_plane; }

after_hosts() { install_statefulset; }

enable_etcd() { :; }

pod_subnet_of() { echo "10.244.$1.0/24"; } # HOST

# Each node has a bridge with a subnet of its own, and a route to the others. There is no kube-proxy and no NAT.
write_settings() { # HOST TOKEN
  local root other
  root=$(root_of "$1")
  copy_rootfs "$parts/flavors/kubeadm/rootfs" "$root"
  mkdir -p "$root"/{etc/cni/net.d,etc/kubernetes,var/lib/kubelet} "$(disks_of "$1")/etcd"
  cat >"$root/etc/cni/net.d/pods.conflist" <<JSON
{"cniVersion": "1.0.0", "name": "pods", "plugins": [{"type": "bridge", "bridge": "pods", "isDefaultGateway": true,
  "ipam": {"type": "host-local", "ranges": [[{"subnet": "$(pod_subnet_of "$1")"}]]}}]}
JSON
  for other in $(all_hosts); do
    ((other == $1)) || echo "route replace $(pod_subnet_of "$other") via $(address_of "$other")"
  done >"$root/etc/lab-routes"
  ip route replace "$(pod_subnet_of "$1")" via "$(address_of "$1")"
  cp "$kubernetes/ca.pem" "$root/etc/kubernetes/"
  kubeconfig_for "$(name_of "$1")" "system:node:$(name_of "$1")" system:nodes >"$root/etc/kubernetes/kubelet.conf"
  cat >"$root/var/lib/kubelet/config.yaml" <<YAML
apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
authentication: {x509: {clientCAFile: /etc/kubernetes/ca.pem}}
cgroupDriver: systemd
clusterDNS: [$bot_address]
clusterDomain: cluster.local
YAML
  write_image_loader "$1" containerd.service 'ctr -n k8s.io images import'
  systemctl --quiet --root="$root" enable containerd.service kubelet.service
}

# What the node sees as /mnt/disks.
disks_of() { echo "$(directory_of "$1")/disk/engine/disks"; } # HOST
