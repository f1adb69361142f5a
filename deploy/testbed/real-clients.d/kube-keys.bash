# shellcheck shell=bash disable=SC2154  # the other parts have `work`, `state`, `answer`, `card` and `secret_value`
# Deleted objects, a deleted namespace, and an owner with its objects come back from the change log. kube-apiserver and
# a writer run all the time. The controllers that collect garbage are restarted only for the last of these.

shop_kinds=configmaps,secrets,deployments,replicasets,widgets

story_kube_keys() {
  # shellcheck disable=SC2034  # story.bash reads them
  keeps_chats=yes on_line=keep_chat_line
  start_lab "${for_kubernetes[@]}" --tls
  start_apiserver
  prepare_kubernetes
  configure_change_log
  serve_from_empty_folder
  await has_logged ' copied .*\.db '
  open_shop
  list_shop >"$work/shop"
  undo_deleted_objects
  undo_deleted_namespace
  undo_deleted_owner
  check_secret_is_kept
  kill -0 "$controllers" || wrong "kube-controller-manager has ended: $(tail -n 3 "$work/controllers.log")"
  [[ ! -s $work/refused.log ]] || wrong "a write failed: $(head -n 1 "$work/refused.log")"
  check_kubernetes kube-keys 0
}

keep_chat_line() { printf '%s\n' "$1" >>"$work/chat.json"; } # LINE

kubectl() { "$kube_programs/kubectl" --kubeconfig="$work/kubeconfig" --cache-dir="$work/kubectl" --namespace=shop "$@"; }

prepare_kubernetes() {
  cat >"$work/kubeconfig" <<END
apiVersion: v1
kind: Config
clusters: [{name: lab, cluster: {server: "https://127.0.0.1:6443", certificate-authority: $work/apiserver/apiserver.crt}}]
users: [{name: story, user: {token: "$kube_token"}}]
contexts: [{name: lab, context: {cluster: lab, user: story}}]
current-context: lab
END
  # The garbage collector watches only the kinds that it has found, and looks for new ones every 30 s.
  kubectl create --filename=- >/dev/null <<END
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: widgets.example.com}
spec:
  group: example.com
  scope: Namespaced
  names: {kind: Widget, plural: widgets}
  versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]
END
  await kubectl get widgets &>/dev/null
  start_controllers
}

start_controllers() {
  "$kube_programs/kube-controller-manager" --kubeconfig="$work/kubeconfig" --leader-elect=false --secure-port=0 --kube-api-qps=200 \
    --controllers=namespace,garbagecollector,deployment,replicaset,serviceaccount >>"$work/controllers.log" 2>&1 </dev/null &
  controllers=$!
}

# There is no node, so the pods stay pending.
open_shop() {
  local number
  kubectl create namespace shop >/dev/null
  for number in {1..25}; do
    send_object /api/v1/namespaces/shop/configmaps "\"metadata\": {\"name\": \"item-$number\"}, \"data\": {\"price\": \"$number\"}"
  done
  kubectl create secret generic login --from-literal="password=$secret_value" >/dev/null
  send_object /apis/example.com/v1/namespaces/shop/widgets '"apiVersion": "example.com/v1", "kind": "Widget", "metadata": {"name": "cart"}, "spec": {"wheels": 4}'
  kubectl create deployment web --image=web.invalid/web --replicas=2 >/dev/null
  await has_objects pods 2
  has_objects "$shop_kinds" 29 || stop 2 "the namespace does not have its 29 objects."
}

has_objects() { [[ $(kubectl get "$1" --output=json | jq '.items | length') == "$2" ]]; } # KINDS COUNT

# The garbage collector remembers that an owner was absent, and sometimes deletes a ReplicaSet although its Deployment is
# back. The Deployment then gets an equal one with a new uid.
list_shop() {
  kubectl get "$shop_kinds" --output=json \
    | jq -cS '.items[] | {kind, data, spec} + (.metadata | {name, uid, ownerReferences}) | if .kind == "ReplicaSet" then del(.uid) else . end'
}

is_shop_back() { list_shop | cmp -s - "$work/shop" && has_objects pods 2; }

expect_shop_back() { eventually is_shop_back || wrong "the objects are not as they were:"$'\n'"$(list_shop | diff "$work/shop" - | cut -c1-300)"; }

current_revision() { lab etcdctl 1 get none --write-out=json | jq .header.revision; }

# Afterwards only the change log has the deleted keys.
compact_history() {
  local revision
  revision=$(current_revision)
  await_writes 10
  # kube-apiserver may have compacted further already.
  lab etcdctl 1 compact "$revision" &>/dev/null || true
  ! lab etcdctl 1 get none --rev=$((revision - 1)) &>/dev/null || stop 2 "etcd has not compacted its history."
}

# The writer's log has the times at which each write was sent and acknowledged.
restore_beside_writer() { # REQUEST
  local from longest
  from=$(acknowledged)
  repair "$1"
  await_writes 5
  longest=$(awk -v from="$from" 'NR > from && $2 - $1 > most { most = $2 - $1 } END { print most }' "$work/acknowledged")
  tell "the run took $run_ms ms, and the slowest write since the request $longest ms"
  # Only an outage fails the story, because a busy machine can stall any write for a second.
  ((longest < 5000)) || wrong "a write waited for $longest ms."
}

# The garbage collector deletes the ReplicaSet and its pods.
undo_deleted_objects() {
  kubectl delete configmaps,secrets,deployments,widgets --all --wait=false >/dev/null
  await has_objects "$shop_kinds,pods" 0
  compact_history
  say_as bob 'changes /registry/'
  [[ $answer =~ restore\ keys\ [^[:space:]]+\ from\ [0-9]+ ]] || wrong "\`changes\` names no command: $answer"
  restore_beside_writer "${BASH_REMATCH[0]}"
  expect_shop_back
}

undo_deleted_namespace() {
  local uid begun middle
  uid=$(kubectl get namespace shop --output='jsonpath={.metadata.uid}')
  begun=$(kube /api/v1/namespaces/shop/configmaps | jq -r .metadata.resourceVersion)
  kube "/api/v1/namespaces/shop/configmaps?watch=true&resourceVersion=$begun" --no-buffer --max-time "$wait_seconds" >"$work/deletions" 2>/dev/null &
  kubectl delete namespace shop --namespace= --timeout="${wait_seconds}s" >/dev/null
  # At this revision the namespace is terminating, and about half of its ConfigMaps are gone.
  middle=$(jq -rs 'map(select(.type == "DELETED"))[12].object.metadata.resourceVersion' "$work/deletions")
  [[ $middle =~ ^[0-9]+$ ]] || stop 2 "the watch has not seen the deletions."
  compact_history
  restore_beside_writer "restore keys /registry/namespaces/shop from $middle"
  expect_shop_back
  # The namespace controller waits five seconds before it deletes anything.
  sleep 10
  [[ $(kubectl get namespace shop --output='jsonpath={.metadata.uid} {.status.phase}{.metadata.deletionTimestamp}') == "$uid Active" ]] \
    || wrong "the namespace is not the same and active: $(kubectl get namespace shop --output=json)"
  is_shop_back || wrong "the objects did not stay."
  kubectl create configmap new >/dev/null || wrong "the namespace takes no new object."
}

# This follows the card's advice to restart kube-controller-manager. The objects fill several transactions, and their
# keys sort before their owner's.
undo_deleted_owner() {
  local intact
  kubectl get widget cart --output=json | jq '{apiVersion, kind, name: .metadata.name, uid: .metadata.uid} as $owner | range(300)
    | {apiVersion: "v1", kind: "ConfigMap", metadata: {name: "part-\(.)", ownerReferences: [$owner]}}' \
    | kubectl create --validate=false --filename=- >/dev/null
  list_shop >"$work/shop"
  intact=$(current_revision)
  kubectl delete widget cart >/dev/null
  await has_objects configmaps 26
  compact_history
  kill "$controllers"
  wait "$controllers" || true
  : >"$work/controllers.log"
  start_controllers
  await grep -q 'Proceeding to collect garbage' "$work/controllers.log"
  restore_beside_writer "restore keys /registry/ from $intact"
  # The garbage collector would act within a second.
  sleep 5
  expect_shop_back
}

# Base64 has three spellings of a text, which depend on where it begins.
check_secret_is_kept() {
  local before found
  {
    echo "$secret_value"
    printf %s "$secret_value" | od -An -tx1 | tr -d ' \n' && echo
    for before in '' x xx; do printf %s "$before$secret_value" | base64 | cut -c5-20; done
  } >"$work/spellings"
  grep -rqaFf "$work/spellings" "$work/bot/snapshots/lab/changes" || stop 2 "the search does not even find the Secret in the change log."
  found=$(grep -laFf "$work/spellings" "$work"/{chat.json,said,*bot*.log} "$work"/bot/quorate.db*) || true
  [[ -z $found ]] || wrong "the Secret's value is in $found."
}
