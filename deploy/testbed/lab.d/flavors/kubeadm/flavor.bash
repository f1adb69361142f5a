# shellcheck shell=bash disable=SC2034,SC2154  # the lab reads the names, and has `state` and `choice`
# A static pod of a real kubelet, from the manifest that kubeadm writes. The API server is down and has never been seen.

etcd_unit=kubelet.service
etcd_data=/var/lib/etcd
after_failure='restarts and fails, ever more slowly'
engine_packages='containerd catatonit'
engine_data=/var/lib/containerd

add_to_layer() { # TREE
  [[ $(uname -m) == x86_64 ]] || fail "The lab has kubelet for amd64 only."
  unpack_conda linux-64/kubernetes-node-1.34.3-h6950dcc_0.conda d1f62e267993e810823d9feecd9937b0295115d285a703e345630a9df4131c16 "$1/kubernetes"
  [[ -e $1/kubernetes/bin/kubeadm ]] \
    || unpack_conda linux-64/kubernetes-server-1.34.3-h6950dcc_0.conda 631a0431adb3dde7c9599b4dc0f8b8b2c53d2c7bb3b1dc558f66adef0024c907 "$1/kubernetes"
  mv "$1"/kubernetes/bin/{kubelet,kubeadm} "$1/usr/bin/"
  rm -r "$1/kubernetes"
  pack_image "$1/usr/share/images/pause.tar" localhost/pause:1 '["catatonit","-P"]' "$1" usr/bin/catatonit
}

write_settings() { # HOST TOKEN
  local root phase
  root=$(root_of "$1")
  install -d --mode=700 --owner=0 --group=0 "$root$etcd_data" "$root/etc/kubernetes/pki/etcd"
  if has_tls; then
    cp "$state/ca.pem" "$root/etc/kubernetes/pki/etcd/ca.crt"
    cp "$state/ca.key" "$root/etc/kubernetes/pki/etcd/"
  fi
  kubeadm_configuration "$1" "$2" >"$root/etc/kubernetes/kubeadm.yaml"
  for phase in 'certs '{ca,etcd-ca,etcd-server,etcd-peer,etcd-healthcheck-client} 'kubeconfig kubelet' kubelet-start 'etcd local'; do
    # shellcheck disable=SC2086  # several words
    unshare --net chroot "$root" kubeadm init phase $phase --config /etc/kubernetes/kubeadm.yaml >>"$root/var/log/kubeadm.log" 2>&1
  done
  mv "$root/etc/kubernetes/manifests/etcd.yaml" "$root/etc/kubernetes/"
  write_image_loader "$1" containerd.service 'ctr -n k8s.io images import'
  systemctl --quiet --root="$root" enable containerd.service kubelet.service
}

enable_etcd() { mv "$(root_of "$1")"/etc/kubernetes/{etcd.yaml,manifests/}; } # HOST

kubeadm_configuration() { # HOST TOKEN
  cat <<YAML
apiVersion: kubeadm.k8s.io/v1beta4
kind: InitConfiguration
nodeRegistration: {name: $(name_of "$1"), criSocket: "unix:///run/containerd/containerd.sock"}
localAPIEndpoint: {advertiseAddress: $(address_of "$1")}
---
apiVersion: kubeadm.k8s.io/v1beta4
kind: ClusterConfiguration
kubernetesVersion: v1.34.3
encryptionAlgorithm: ECDSA-P256
imageRepository: localhost
etcd:
  local:
    imageTag: v${choice[etcd]}
    extraArgs:
YAML
  {
    bootstrap_settings "$1" "$2"
    ! is_spare "$1" || echo "initial-cluster $(name_of "$1")=$(scheme)://$(advertised_host "$1"):2380"
    if ! has_tls; then url_settings "$1"; elif [[ ${choice[dns]} == yes ]]; then url_settings "$1" | grep advertise; fi
  } | sed 's/\([^ ]*\) \(.*\)/      - {name: \1, value: "\2"}/'
}
