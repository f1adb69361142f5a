# shellcheck shell=bash disable=SC2154  # the lab has `state` and its addresses
# Kubernetes' control plane, its own store and its DNS: plain processes at the bot's address, with a CA of their own.

kubernetes=$state/kubernetes

kubectl() { "$kubernetes/bin/kubectl" --kubeconfig="$kubernetes/admin.conf" --cache-dir="$kubernetes/cache" "$@"; }

# Changes an object, and prints only errors.
change() { kubectl "$@" >/dev/null; }

launch_part() { launch "kubernetes/$1" "$kubernetes/$1.log" "$(engine_layer)/opt/kubernetes/bin/$1" "${@:2}"; } # PROGRAM ARGUMENT...

start_control_plane() {
  mkdir -p "$kubernetes/bin"
  ln -s "$(engine_layer)/opt/kubernetes/bin/kubectl" "$kubernetes/bin/"
  state=$kubernetes make_authority
  state=$kubernetes make_certificate "$kubernetes/api" kube-apiserver "IP:$bot_address" serverAuth
  new_key "$kubernetes/accounts.key"
  openssl pkey -in "$kubernetes/accounts.key" -pubout -out "$kubernetes/accounts.pem"
  (umask 077 && kubeconfig_for admin admin system:masters >"$kubernetes/admin.conf")
  launch kubernetes/store "$kubernetes/store.log" "$(etcd_programs)" --data-dir="$kubernetes/store" --unsafe-no-fsync \
    --listen-client-urls=http://127.0.0.1:6379 --advertise-client-urls=http://127.0.0.1:6379 --listen-peer-urls=http://127.0.0.1:6380
  start_api_server
  launch_part kube-controller-manager --kubeconfig="$kubernetes/admin.conf" --leader-elect=false --secure-port=0 \
    --root-ca-file="$kubernetes/ca.pem" --flex-volume-plugin-dir="$kubernetes/flex"
  launch_part kube-scheduler --kubeconfig="$kubernetes/admin.conf" --leader-elect=false --secure-port=0
  start_dns
}

start_api_server() {
  launch_part kube-apiserver --etcd-servers=http://127.0.0.1:6379 --bind-address="$bot_address" --advertise-address="$bot_address" \
    --tls-cert-file="$kubernetes/api.pem" --tls-private-key-file="$kubernetes/api.key" --client-ca-file="$kubernetes/ca.pem" \
    --kubelet-client-certificate="$kubernetes/admin.pem" --kubelet-client-key="$kubernetes/admin.key" \
    --kubelet-preferred-address-types=InternalIP --authorization-mode=Node,RBAC --service-cluster-ip-range=10.96.0.0/24 \
    --service-account-issuer=https://kubernetes.default.svc.cluster.local \
    --service-account-key-file="$kubernetes/accounts.pem" --service-account-signing-key-file="$kubernetes/accounts.key"
  await api_is_ready || fail "The API server is not ready after $wait_seconds s; see $kubernetes/kube-apiserver.log"
}

api_is_ready() {
  curl --silent --fail --max-time 5 --noproxy '*' --cacert "$kubernetes/ca.pem" "https://$bot_address:6443/readyz" >/dev/null
}

# Every program in this lab then resolves the pods' names.
start_dns() {
  cat >"$kubernetes/Corefile" <<TEXT
.:53 {
  bind $bot_address
  kubernetes cluster.local in-addr.arpa {
    kubeconfig $kubernetes/admin.conf lab
  }
}
TEXT
  launch_part coredns -conf "$kubernetes/Corefile"
  install --mode=644 /dev/stdin "$state/resolv.conf" <<<"nameserver $bot_address"
  mount --bind -o ro "$state/resolv.conf" /etc/resolv.conf
}

kubeconfig_for() { # FILE-WITHOUT-ENDING USER GROUP
  state=$kubernetes make_certificate "$kubernetes/$1" "$2/O=$3" "DNS:$1" clientAuth
  cat <<YAML
apiVersion: v1
kind: Config
current-context: lab
contexts:
- name: lab
  context: {cluster: lab, user: $1, namespace: store}
clusters:
- name: lab
  cluster:
    server: https://$bot_address:6443
    certificate-authority-data: $(base64 --wrap=0 "$kubernetes/ca.pem")
users:
- name: $1
  user:
    client-certificate-data: $(base64 --wrap=0 "$kubernetes/$1.pem")
    client-key-data: $(base64 --wrap=0 "$kubernetes/$1.key")
YAML
}
