# shellcheck shell=bash disable=SC2154  # places has `packages`, `bot_root`, `state` and `work`
# The image under podman, and the manifest under a real kube-apiserver and a real kubelet.

build_image() {
  fresh_hosts --flavor quadlet
  mkdir "$bot_root/root/packages"
  cp "$root/Containerfile" "$packages"/{"image-base-$(architecture).tar","quorate-$(property revision)-linux-$(architecture).tar.gz"} "$bot_root/root/packages/"
  on_bot sudo podman build --quiet --network=host --layers=false --tag quorate /root/packages
  on_bot sudo podman save --quiet localhost/quorate >"$work/image.tar"
}

try_image() {
  build_image
  copy_secrets "$bot_root/etc/quorate"
  configuration /run/quorate/chat.sock >"$bot_root/etc/quorate/quorate.yaml"
  chown -R 65532 "$bot_root/etc/quorate"
  on_bot sudo podman run --detach --name quorate --network=host --cap-drop=all \
    --volume /etc/quorate:/etc/quorate:ro --volume quorate:/var/lib/quorate localhost/quorate
  expect_a_working_bot sudo podman exec quorate quorate
  mkdir "$work/image"
  on_bot sudo podman export quorate | tar --extract --directory="$work/image"
  expect_licenses "$work/image/usr"
  expect_system_licenses "$work/image"
  on_bot sudo podman exec --env QUORATE_JAVA_OPTIONS=-Xshare:on quorate quorate version
  on_bot sudo podman stop --time 30 quorate
  expect "$(on_bot sudo podman wait quorate)" '^0$'
  on_bot sudo podman logs quorate >"$work/log" 2>&1
  ! grep -E 'not found|ERROR' "$work/log" || stop 1 "the image lacks something."
}

# The lab's etcd also holds this API server's objects, which is fine only because nothing is repaired here.
start_apiserver() {
  openssl genrsa -out "$work/accounts.key" 2048 2>/dev/null
  token=$(openssl rand -hex 16)
  echo "$token,story,1,system:masters" >"$work/tokens"
  "$kube_apiserver" --etcd-servers=https://10.0.1.1:2379 --etcd-cafile="$state/ca.pem" --etcd-certfile="$state/bot.pem" --etcd-keyfile="$state/bot.key" \
    --bind-address=10.0.1.254 --advertise-address=10.0.1.254 --cert-dir="$work" --token-auth-file="$work/tokens" \
    --service-cluster-ip-range=10.96.0.0/24 --service-account-issuer=https://lab.invalid \
    --service-account-key-file="$work/accounts.key" --service-account-signing-key-file="$work/accounts.key" >"$work/apiserver.log" 2>&1 </dev/null &
  apiserver=$!
  disown
  comes_true kube /readyz || stop 2 "kube-apiserver did not get ready: $(tail -n 3 "$work/apiserver.log")"
}

kube() { # PATH CURL-OPTION...
  curl --silent --show-error --fail-with-body --max-time "$wait_seconds" --noproxy '*' --cacert "$work/apiserver.crt" \
    --header "Authorization: Bearer $token" "${@:2}" "https://10.0.1.254:6443$1"
}

# Applies the object on stdin as kubectl would. An unknown field is an error, and so is a warning.
apply() { # PATH [MORE-QUERY]
  kube "$1?fieldManager=story&fieldValidation=Strict${2:-}" --request PATCH --header 'Content-Type: application/apply-patch+yaml' \
    --data-binary @- --dump-header "$work/headers" >"$work/applied" || stop 1 "$1 was refused: $(<"$work/applied")"
  ! grep -i '^warning:' "$work/headers" || stop 1 "$1 got a warning."
}

apply_manifest() {
  local document kind
  awk -v to="$work/document" '/^---$/ { n++; next } { print > (to (n + 0)) }' "$root/deploy/kubernetes.yaml"
  for document in "$work"/document*; do
    kind=$(sed -n 's/^kind: //p' "$document")
    case $kind in
      Namespace) apply "$ours" ;;
      StatefulSet) apply /apis/apps/v1/namespaces/quorate/statefulsets/quorate ;;
      *) apply "$ours/${kind,,}s/quorate" ;;
    esac <"$document"
  done
}

# No controller runs here, so this makes the pod from the template.
pod_of_the_manifest() {
  kube /apis/apps/v1/namespaces/quorate/statefulsets/quorate | jq '.spec.template + {apiVersion: "v1", kind: "Pod"}
    | .metadata.name = "quorate-0" | .spec.volumes += [{name: "state", emptyDir: {}}]'
}

# The manifest's configuration names Slack, which the lab does not have.
give_configuration() {
  local file
  copy_secrets "$work/secrets"
  openssl rand -hex 32 >"$work/secrets/metrics-token"
  for file in "$work"/secrets/*; do jq -Rs --arg name "${file##*/}" '{($name): @base64}' "$file"; done \
    | jq -s '{apiVersion: "v1", kind: "Secret", metadata: {name: "quorate"}, data: add}' | apply "$ours/secrets/quorate"
  { configuration /tmp/chat.sock && sed -n 's/^    \(http: \)/\1/p' "$root/deploy/kubernetes.yaml"; } \
    | jq -Rs '{apiVersion: "v1", kind: "ConfigMap", metadata: {name: "quorate"}, data: {"quorate.yaml": .}}' | apply "$ours/configmaps/quorate"
}

join_node() {
  jq -n --arg token "$token" --rawfile authority "$work/apiserver.crt" '{apiVersion: "v1", kind: "Config", "current-context": "lab",
    clusters: [{name: "lab", cluster: {server: "https://10.0.1.254:6443", "certificate-authority-data": ($authority | @base64)}}],
    users: [{name: "lab", user: {token: $token}}], contexts: [{name: "lab", context: {cluster: "lab", user: "lab"}}]}' >"$bot_root/etc/kubernetes/kubelet.conf"
  sed -i 's/^rotateCertificates: .*/rotateCertificates: false/' "$bot_root/var/lib/kubelet/config.yaml"
  on_bot 'sudo systemctl restart kubelet && sudo ctr -n k8s.io images import -' <"$work/image.tar" >/dev/null
}

pod_is_ready() { kube "$ours/pods/quorate-0" | jq -e '.status.containerStatuses[0].ready'; }

try_kubernetes() {
  local ours=/api/v1/namespaces/quorate container
  [[ -e $work/image.tar ]] || build_image
  fresh_hosts --flavor kubeadm
  start_apiserver
  apply_manifest
  apply "$ours/serviceaccounts/default" <<<'{"apiVersion": "v1", "kind": "ServiceAccount", "metadata": {"name": "default"}}'
  pod_of_the_manifest | apply "$ours/pods/quorate-0" '&dryRun=All'
  say "the manifest is accepted, and its pod meets the standard 'restricted'"

  give_configuration
  join_node
  # The node has neither a pod network nor controllers of cgroups.
  apply "$ours" <<<'{"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "quorate"}}'
  pod_of_the_manifest | jq '.spec += {nodeName: "node2", hostNetwork: true} | del(.spec.containers[].resources)' | apply "$ours/pods/quorate-0"
  comes_true pod_is_ready || stop 1 "the pod did not get ready: $(kube "$ours/events" | jq -r '.items[].message'; cat "$bot_root"/var/log/pods/quorate_*/*/*.log)"
  container=$(kube "$ours/pods/quorate-0" | jq -r '.status.containerStatuses[0].containerID | ltrimstr("containerd://")')
  expect_a_working_bot sudo ctr -n k8s.io tasks exec --exec-id '$RANDOM' "$container" quorate
  curl --silent --show-error --fail --noproxy "*" --max-time 20 --header "Authorization: Bearer $(<"$work/secrets/metrics-token")" \
    --output "$work/metrics" http://10.0.1.2:9390/metrics || stop 1 "a scrape with the token of the manifest failed."
  expect "$(<"$work/metrics")" "quorate_ready 1"
  kill -9 "$apiserver"
  apiserver=
}
