# shellcheck shell=bash disable=SC2154  # the lab has `state` and `choice`
# The StatefulSet, and how the lab reaches its members. Member K is the pod etcd-(K-1), which begins on host K.

pod_domain=etcd.store.svc.cluster.local

# These replace the lab's functions for members on hosts.
label_of_member() { echo "etcd-$(($1 - 1))"; }
address_of_member() { echo "$(label_of_member "$1").$pod_domain"; }
advertised_host() { echo "$(label_of_member "$1").$(member_domain)"; }
configured_host() { address_of_member "$1"; }
writable_hosts() { seq 1 "${choice[members]}"; }
listed_members() { writable_hosts; }
is_unharmed() { ! etcd_is_not_running "$1" && ! etcd_is_stopped_by_signal "$1"; }

member_number() { # POD
  local last=$((choice[members] - 1))
  [[ $1 == etcd-[0-$last] ]] || refuse "There is no pod '$1'; the lab has $(seq -s ', ' -f etcd-%g 0 "$last")."
  echo $((${1#etcd-} + 1))
}

etcd_pids() { # MEMBER
  "$parts/etcd-of-pod" "$(cgroup_of .)" "$(label_of_member "$1")"
}

etcdctl_in_host() { # MEMBER ARGUMENT...
  local trust=()
  ! has_tls || trust=(--cacert "$state/ca.pem" --cert "$state/bot.pem" --key "$state/bot.key")
  ! has_auth || trust+=(--user "root:$(<"$(password_file)")")
  timeout "$wait_seconds" env -i "$state/etcd/usr/bin/etcdctl" --endpoints="$(scheme)://$(address_of_member "$1"):2379" "${trust[@]}" "${@:2}"
}

field_of() { kubectl get "$1" --ignore-not-found --output="jsonpath={$2}"; } # OBJECT JSONPATH

pod_is_ready() { [[ $(field_of "pod/$(label_of_member "$1")" '.metadata.deletionTimestamp}{.status.conditions[?(@.type=="Ready")].status') == True ]]; }

nodes_are_ready() { (($(kubectl get nodes --no-headers 2>/dev/null | grep -c ' Ready') == choice[hosts])); }

install_statefulset() {
  local host
  change create namespace store
  change label namespace store pod-security.kubernetes.io/enforce=restricted
  if has_tls; then make_tls_secrets; fi
  ! has_auth || change create secret generic etcd-root --from-literal="password=$(<"$(password_file)")"
  await nodes_are_ready || fail "Not all nodes are ready after $wait_seconds s; see $(directory_of 1)/console.log"
  prepare_chart
  for host in $(all_hosts); do volume_manifest "$host"; done | change apply --filename=-
  etcd_manifests >"$state/etcd.yaml"
  # As Helm 4 does, so that a later change by somebody else can conflict with it.
  change apply --server-side --field-manager=helm --filename="$state/etcd.yaml"
  for host in $(writable_hosts); do
    await pod_is_ready "$host" || fail "$(label_of_member "$host") is not ready after $wait_seconds s: $(kubectl get pods --no-headers)"
  done
}

# Deletes the namespace and all data. The nodes and the control plane stay.
uninstall_statefulset() {
  local host
  has_processes kubernetes/kube-apiserver || start_api_server
  for host in $(all_hosts); do kill_cgroup "slow$host"; revive_node "$host"; done
  # Otherwise a script that ignores TERM would use up its grace period.
  change delete statefulsets --all --cascade=orphan
  change delete pods --all --now
  change delete namespace store --ignore-not-found --timeout="${wait_seconds}s"
  change delete persistentvolumes --all --timeout="${wait_seconds}s"
  for host in $(all_hosts); do
    rm -rf "$(disks_of "$host")"/etcd{,.away}
    mkdir "$(disks_of "$host")/etcd"
  done
}

make_tls_secrets() {
  make_certificate "$state/etcd-server" etcd "DNS:*.$pod_domain,DNS:etcd-clients.${pod_domain#*.},DNS:localhost,IP:127.0.0.1" serverAuth,clientAuth
  make_tls_secret etcd-server "$state/etcd-server"
  if [[ ${choice[chart]} == kamaji ]]; then
    make_certificate "$state/root" root DNS:root clientAuth
    change create secret tls etcd-client --cert="$state/root.pem" --key="$state/root.key"
    change create secret generic etcd-ca --from-file=ca.crt="$state/ca.pem"
  else
    make_tls_secret etcd-client "$state/bot"
  fi
}

make_tls_secret() { # NAME FILE-WITHOUT-ENDING
  change create secret generic "$1" --type=kubernetes.io/tls --from-file=ca.crt="$state/ca.pem" --from-file=tls.crt="$2.pem" --from-file=tls.key="$2.key"
}

volume_manifest() { # HOST
  cat <<YAML
apiVersion: v1
kind: PersistentVolume
metadata: {name: disk-$1}
spec:
  capacity: {storage: 1Gi}
  accessModes: [ReadWriteOnce]
  storageClassName: local
  persistentVolumeReclaimPolicy: Retain
  local: {path: /mnt/disks/etcd}
  nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [$(name_of "$1")]}]}]}}
YAML
  is_spare "$1" || echo "  claimRef: {namespace: store, name: data-$(label_of_member "$1")}"
  echo ---
}

status_of_pods() { # true when Kubernetes and every member are healthy
  local member host code=0
  if api_is_ready; then
    kubectl get pods --output=wide | sed 's/ *NOMINATED NODE.*//; s/ *<none> *<none>$//'
    for member in $(writable_hosts); do pod_is_ready "$member" || code=1; done
  else
    say "api-server: does not answer"
    code=1
  fi
  for member in $(writable_hosts); do
    if etcd_is_healthy "$member"; then say "$(label_of_member "$member"): healthy"; else say "$(label_of_member "$member"): not healthy"; code=1; fi
  done
  for host in $(all_hosts); do has_power "$host" || { say "$(name_of "$host"): no power"; code=1; }; done
  return "$code"
}
