# shellcheck shell=bash disable=SC2154  # the other parts have `work`, `state`, `answer`, `card` and `secret_value`
# Deleted objects, a deleted namespace, and an owner with its objects come back from the change log. kube-apiserver and
# a writer run all the time. The controllers that collect garbage are restarted only for the last of these. Then come
# the card's warnings, and many objects under a watch that is cut. Only the rotation of a key restarts kube-apiserver.

shop_kinds=configmaps,secrets,deployments,replicasets,widgets
stock_size=1000

story_kube_keys() {
  # shellcheck disable=SC2034  # story.bash reads them
  keeps_chats=yes on_line=keep_chat_line
  start_lab "${for_kubernetes[@]}" --tls
  start_apiserver
  prepare_kubernetes
  start_controllers
  configure_change_log
  serve_from_empty_folder
  await has_logged ' copied .*\.db '
  open_shop
  list_shop >"$work/shop"
  undo_deleted_objects
  undo_deleted_namespace
  undo_deleted_owner
  repeat_no_run
  refuse_taken_address
  warn_of_lost_volume
  undo_under_cut_watch
  check_secret_is_kept
  kill -0 "$controllers" || wrong "kube-controller-manager has ended: $(tail -n 3 "$work/controllers.log")"
  [[ ! -s $work/refused.log ]] || wrong "a write failed: $(head -n 1 "$work/refused.log")"
  check_kubernetes kube-keys 0
  warn_of_rotated_key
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
}

start_controllers() {
  "$kube_programs/kube-controller-manager" --kubeconfig="$work/kubeconfig" --leader-elect=false --secure-port=0 --kube-api-qps=200 \
    --controllers=cronjob,namespace,garbagecollector,deployment,replicaset,serviceaccount,persistentvolume-binder,pv-protection,pvc-protection \
    >>"$work/controllers.log" 2>&1 </dev/null &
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
  read_undo /registry/
  restore_beside_writer "$undo_command"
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

# Each CronJob is daily, and its time has just passed. A Job that is gone, as after its TTL, no longer prevents a second run.
repeat_no_run() {
  local schedule intact name
  schedule=$(date -d '2 minutes ago' '+%-M %-H * * *')
  kubectl create namespace billing >/dev/null
  billing create configmap prices --from-literal=price=1 >/dev/null
  billing create job migrate --image=job.invalid/job >/dev/null
  for name in untouched edited deleted; do billing create cronjob "$name" --image=job.invalid/old --schedule="$schedule" >/dev/null; done
  # The controllers rest, so that the revision has the CronJobs as they were before today's run.
  kill -STOP "$controllers"
  for name in untouched edited deleted; do
    billing patch cronjob "$name" --subresource=status --type=merge \
      --patch="{\"status\": {\"lastScheduleTime\": \"$(date -u -d '1 day ago' +%FT%TZ)\"}}" >/dev/null
  done
  intact=$(current_revision)
  kill -CONT "$controllers"
  await has_billing_jobs 4
  billing delete jobs --all >/dev/null
  billing set image cronjob/edited '*=job.invalid/new' >/dev/null
  billing delete cronjob deleted >/dev/null
  billing patch configmap prices --patch='{"data": {"price": "2"}}' >/dev/null
  await has_no_active_run
  repair "revert keys /registry/namespaces/billing from $intact"
  expect "$card" 'only their status has changed: CronJob \(1\)'
  expect "$card" 'a second time: Job \(1\)'
  # The controller would act within a second.
  sleep 10
  has_billing_jobs 0 || wrong "the revert has started work again: $(billing get jobs)"
  [[ $(billing get cronjobs --output='jsonpath={.items[*]..image}') == 'job.invalid/old job.invalid/old job.invalid/old' ]] \
    || wrong "the CronJobs do not have their earlier specs: $(billing get cronjobs --output=wide)"
  billing patch cronjob deleted --patch='{"spec": {"schedule": "* * * * *"}}' >/dev/null
  await_at_most $((60 + wait_seconds)) has_billing_jobs 1 || wrong "the CronJob that came back does not run at its next time."
  billing delete cronjobs --all >/dev/null
}

billing() { kubectl --namespace=billing "$@"; }

has_billing_jobs() { [[ $(billing get jobs --output=name | wc -l) == "$1" ]]; } # COUNT

has_no_active_run() { [[ -z $(billing get cronjobs --output='jsonpath={.items[*].status.active}') ]]; }

# A watch that resumes skips the rest of the revision that it saw last, so objects must not share one.
undo_under_cut_watch() {
  local path=/api/v1/namespaces/stock/configmaps watcher cuts seen versions
  kubectl create namespace stock >/dev/null
  jq -n --argjson count "$stock_size" 'range($count) | {apiVersion: "v1", kind: "ConfigMap", metadata: {name: "item-\(.)"}, data: {price: "\(.)"}}' \
    | kubectl create --namespace=stock --validate=false --filename=- >/dev/null
  kube "$path" | list_stock >"$work/stock"
  kube "$path" --request DELETE --max-time "$wait_seconds" >/dev/null
  compact_history
  read_undo /registry/configmaps/stock/
  watch_in_pieces "$path" "$(kube "$path" | jq -r .metadata.resourceVersion)" &
  watcher=$!
  restore_beside_writer "$undo_command"
  wait "$watcher" || wrong "the watch has ended after $(wc -l <"$work/events") of $stock_size events: $(tail -n 1 "$work/events" | cut -c1-300)"
  jq -s '{items: map(select(.type == "ADDED").object)}' "$work/events" | list_stock >"$work/seen"
  seen=$(comm -12 "$work/stock" "$work/seen" | wc -l)
  versions=$(jq .object.metadata.resourceVersion "$work/events" | sort -u | wc -l)
  cuts=$(awk -v end="$(run_span | cut -d' ' -f2)" '$1 < end' "$work/cuts" | wc -l)
  tell "a watch that was cut $cuts times during the run saw $seen objects, with $versions resource versions"
  ((seen == stock_size && versions == stock_size)) || wrong "the watch had to see $stock_size of each."
  ((cuts >= 3)) || stop 2 "the watch was not cut often enough during the run."
  kube "$path" | list_stock | cmp -s - "$work/stock" || wrong "the objects are not as they were."
}

list_stock() { jq -c '.items[] | [.metadata.name, .metadata.uid, .data]' | sort; } # a list on stdin

# Cuts the watch after each 37 events, which divides no batch evenly, and resumes it as an informer does.
watch_in_pieces() { # PATH RESOURCE-VERSION
  local version=$2 left piece
  for ((left = stock_size; left > 0; left -= piece)); do
    piece=$((left < 37 ? left : 37))
    head -n "$piece" < <(kube "$1?watch=true&resourceVersion=$version" --no-buffer --max-time "$wait_seconds" 2>/dev/null) >>"$work/events"
    milliseconds >>"$work/cuts"
    (($(wc -l <"$work/events") == stock_size - left + piece)) || return
    version=$(tail -n 1 "$work/events" | jq -er .object.metadata.resourceVersion) || return
  done
}

# ---- The card's warnings. Each is absent at first, and appears with its cause.

names_undo() { [[ $(answer_to "changes $1 only deleted") == *'revert keys '* ]]; } # KEY

preview_undo() { # KEY
  await names_undo "$1"
  read_undo "$1 only deleted"
  say_as bob "preview $undo_command"
  expect "$answer" '1 key was deleted, and comes back'
}

expect_no_warning() { # KEY
  preview_undo "$1"
  [[ $answer != *WARNING* ]] || wrong "there is a warning without a cause: $answer"
}

expect_warning() { # KEY PATTERN
  preview_undo "$1"
  expect "$answer" "WARNING: $2"
}

create_service() { # NAME IP NODE-PORT
  send_object /api/v1/namespaces/shop/services "\"metadata\": {\"name\": \"$1\"},
    \"spec\": {\"type\": \"NodePort\", \"clusterIP\": \"$2\", \"ports\": [{\"port\": 80, \"nodePort\": $3}]}"
}

expect_address_taken() { # KEY
  read_undo "$1 only deleted"
  say_as bob "preview $undo_command"
  expect "$answer" 'nothing to revert.*another Service now has'
}

refuse_taken_address() {
  local key=/registry/services/specs/shop/front
  create_service front 10.96.0.10 30010
  create_service back 10.96.0.11 30011
  kubectl delete service front >/dev/null
  expect_no_warning "$key"
  create_service same-ip 10.96.0.10 30012
  expect_address_taken "$key"
  kubectl delete service same-ip >/dev/null
  create_service same-port 10.96.0.12 30010
  expect_address_taken "$key"
}

warn_of_lost_volume() {
  local key=/registry/persistentvolumeclaims/shop/data
  send_object /api/v1/persistentvolumes '"metadata": {"name": "disk"},
    "spec": {"accessModes": ["ReadWriteOnce"], "capacity": {"storage": "1Gi"}, "csi": {"driver": "disk.invalid", "volumeHandle": "1"}}'
  kubectl wait persistentvolume/disk --for='jsonpath={.status.phase}=Available' --timeout="${wait_seconds}s" >/dev/null
  send_object /api/v1/namespaces/shop/persistentvolumeclaims '"metadata": {"name": "data"},
    "spec": {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}'
  kubectl wait persistentvolumeclaim/data --for='jsonpath={.status.phase}=Bound' --timeout="${wait_seconds}s" >/dev/null
  kubectl delete persistentvolumeclaim data --timeout="${wait_seconds}s" >/dev/null
  expect_no_warning "$key"
  kubectl delete persistentvolume disk --namespace= --timeout="${wait_seconds}s" >/dev/null
  expect_warning "$key" 'The volume of 1 claim is gone'
}

# A rotation writes each live Secret again, with the new key.
warn_of_rotated_key() {
  local key=/registry/secrets/shop/token name
  kill "$controllers"
  encrypt_secrets_with 1
  for name in token other; do kubectl create secret generic "$name" >/dev/null; done
  kubectl delete secret token >/dev/null
  expect_no_warning "$key"
  encrypt_secrets_with 2 1
  kubectl get secrets --output=json | kubectl replace --filename=- >/dev/null
  expect_warning "$key" '1 object is encrypted with a key that I found on no live object'
}

encrypt_secrets_with() { # NUMBER-OF-A-KEY...: the first one writes
  jq -n '$ARGS.positional | map({name: "key\(.)", secret: (. * 32 | @base64)}) as $keys
    | {apiVersion: "apiserver.config.k8s.io/v1", kind: "EncryptionConfiguration",
      resources: [{resources: ["secrets"], providers: [{aescbc: {$keys}}, {identity: {}}]}]}' --args "$@" >"$work/encryption.json"
  restart_apiserver --encryption-provider-config="$work/encryption.json"
}

# ---- The Secret's value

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
