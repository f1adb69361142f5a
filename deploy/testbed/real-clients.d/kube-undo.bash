# shellcheck shell=bash disable=SC2154  # the other parts have `work`, `answer`, `card`, `plan`, `ended` and `kube_programs`
# No undo makes Kubernetes delete something that its card did not name. The controllers are the default ones.
#
# A shop is a namespace with the name FORM-ACCIDENT-EXTENT: the form of the undo that it gets, the tool that deletes it,
# and how much of it is installed again. Each form has shops of its own, because a second undo finds little to do.
# The shops `sealed-*`, `volumes-*` and `all-*` have encrypted Secrets. `from-edit-none` is only scaled up.
# A trial is one command in one shop. The trials of a round share the minute in which the controllers may react.

scenarios=({kubectl,etcdctl}-{whole,part,none})
reaction_seconds=60
replaceable_kinds='Secret|ConfigMap|Role|RoleBinding|NetworkPolicy'

# By shop: the revisions before and after its accident, the plan of its last run, and its trial that is not judged yet.
declare -A intact_at=() deleted_at=() last_run=() open_trial=()

story_kube_undo() {
  local plain=({from,to,deleted,restore,printed}-{kubectl,etcdctl}-{whole,part,none} {changed,overwritten}-{kubectl,etcdctl}-{whole,part})
  local volumes=("${scenarios[@]/#/volumes-}") sealed=(sealed-kubectl-whole sealed-etcdctl-part) all=("${scenarios[@]/#/all-}")
  set_undo_stage
  # A command for many namespaces reaches all that happened after its revision, so each has a later accident of its own.
  ruin_shops "${plain[@]}" from-edit-none
  encrypt_from_now_on
  ruin_shops "${volumes[@]}" "${sealed[@]}"
  ruin_shops "${all[@]}"

  begin_round 'each form, and volumes before their claims'
  try_command "revert keys /registry/ from ${intact_at[${all[0]}]}" "${all[@]}"
  try_volumes "${volumes[@]}" "${sealed[@]}"
  try_forms from-edit-none "${plain[@]}"
  end_round
  expect_handmade_back "${all[@]}" "${plain[@]}"

  begin_round 'volumes after their claims, and the undo of runs'
  try_forms "${volumes[@]}"
  try_volumes "${volumes[@]}" "${sealed[@]}"
  try_forms "${sealed[@]}"
  try_undo_of_run "${all[@]}"
  try_undo_of_each_run from-edit-none "${scenarios[@]/#/from-}" changed-{kubectl,etcdctl}-whole
  end_round
  expect_handmade_back "${volumes[@]}" "${sealed[@]}"
  expect_claims_back volumes-etcdctl-none

  begin_round 'volumes after each form, and the undo of runs'
  try_undo_of_run "${volumes[@]}"
  try_volumes "${plain[@]}"
  try_undo_of_each_run "${sealed[@]}"
  end_round
  expect_claims_back {to,deleted,restore}-etcdctl-none
  give_undo_verdict
}

# One member is enough, and the writer rests, because the controllers need the processor.
set_undo_stage() {
  # shellcheck disable=SC2034  # the other parts read them
  keeps_chats=yes members=(10.0.1.1) scheme=http
  boot_lab 1 --flavor kubespray --suite trixie "${for_kubernetes[@]}"
  start_apiserver
  stop_writing
  prepare_kubernetes
  start_default_controllers
  configure_change_log
  serve_from_empty_folder
  await has_logged ' copied .*\.db '
  mkdir "$work"/{volumes,trials}
  touch "$work/faults"
  trials=0
  mapfile -t list_urls < <(kubectl api-resources --verbs=list --no-headers | awk '$1 !~ /^(events|leases|componentstatuses)$/ {
    print "https://127.0.0.1:6443/" ($(NF - 2) == "v1" ? "api/" : "apis/") $(NF - 2) "/" $1 }')
}

start_default_controllers() {
  "$kube_programs/kube-controller-manager" --kubeconfig="$work/kubeconfig" --leader-elect=false --secure-port=0 \
    --kube-api-qps=200 --kube-api-burst=400 --root-ca-file="$work/apiserver/apiserver.crt" \
    --service-account-private-key-file="$work/apiserver/accounts.key" --flex-volume-plugin-dir="$work/plugins" \
    >>"$work/controllers.log" 2>&1 </dev/null &
  controllers=$!
}

stop_controllers() {
  kill "$controllers"
  wait "$controllers" || true
}

# The controllers restart too, because they would take long to find the API server again. So they forget the deleted
# owners of the earlier shops, as the card advises, and remember those of the later ones.
encrypt_from_now_on() {
  stop_controllers
  encrypt_secrets_with 1
  start_default_controllers
}

# ---- The shops

ruin_shops() { # SHOP...
  local shop revision again=()
  tell "$# namespaces are installed, ruined, and installed again"
  install_shops 1 "$@"
  list_everything >"$work/now"
  for shop; do select_shop "$shop" <"$work/now" >"$work/trials/$shop.intact"; done
  revision=$(current_revision)
  for shop; do intact_at[$shop]=$revision; done
  cause_accidents "$@"
  revision=$(current_revision)
  for shop; do
    deleted_at[$shop]=$revision
    [[ $shop == *-none ]] || again+=("$shop")
  done
  install_shops 2 "${again[@]}"
}

install_shops() { # INSTALLATION SHOP...
  local shop
  for shop in "${@:2}"; do print_chart "$1" "$shop"; done | create_objects
  kube /apis/example.com/v1/widgets >"$work/widgets"
  for shop in "${@:2}"; do print_owned "$1" "$shop"; done | create_objects
  await are_installed "$@"
}

create_objects() { kubectl create --namespace= --validate=false --filename=- >/dev/null; } # YAML on stdin

is_whole() { [[ $1 == 1 || $2 == *-whole ]]; } # INSTALLATION SHOP

# There is no node, so the pods stay pending.
are_installed() { # INSTALLATION SHOP...
  local shop
  { kube /api/v1/pods && kube /api/v1/persistentvolumeclaims; } \
    | jq -r '.items[] | select(.spec.containers or .status.phase == "Bound") | .metadata.namespace' >"$work/ready" || return
  for shop in "${@:2}"; do
    (($(grep -cx "$shop" "$work/ready") == $(is_whole "$1" "$shop" && echo 7 || echo 2))) || return
  done
}

print_object() { # SHOP API-VERSION KIND NAME FIELDS [METADATA]
  printf -- '---\n{apiVersion: %s, kind: %s, metadata: {namespace: %s, name: %s, %s}, %s}\n' "$2" "$3" "$1" "$4" "${6:-}" "$5"
}

claim_spec='spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}'

print_chart() { # INSTALLATION SHOP
  printf -- '---\napiVersion: v1\nkind: Namespace\nmetadata: {name: %s}\n' "$2"
  print_object "$2" v1 Secret generated "stringData: {password: value-$1}"
  print_object "$2" example.com/v1 Widget cart 'spec: {wheels: 4}'
  print_volume "$1" "$2" data-db-0
  print_object "$2" apps/v1 StatefulSet db "spec: {$(print_pods "$1" db), volumeClaimTemplates: [{metadata: {name: data}, $claim_spec}]}"
  is_whole "$1" "$2" || return 0
  print_volume "$1" "$2" uploads
  print_object "$2" v1 PersistentVolumeClaim uploads "$claim_spec"
  print_object "$2" apps/v1 Deployment web "spec: {replicas: 2, $(print_pods "$1" web)}"
  print_object "$2" v1 Service web 'spec: {selector: {app: web}, ports: [{port: 80}]}'
  print_object "$2" batch/v1 Job migrate 'spec: {template: {spec: {restartPolicy: Never, containers: [{name: main, image: job.invalid/job}]}}}'
  (($1 == 1)) || return 0
  print_object "$2" v1 Secret handmade 'stringData: {token: made-by-hand}'
  print_object "$2" v1 ConfigMap handmade 'data: {note: made-by-hand}'
}

print_pods() { # INSTALLATION APP
  echo "selector: {matchLabels: {app: $2}}, template: {metadata: {labels: {app: $2}}, spec: {containers: [{name: main, image: app.invalid/$2-$1}]}}"
}

# A partial installation has a new Widget with only its ConfigMap, so the earlier Secret and claim have lost their owner.
print_owned() { # INSTALLATION SHOP
  local uid owner
  uid=$(jq -r --arg shop "$2" '.items[].metadata | select(.namespace == $shop).uid' "$work/widgets")
  owner="ownerReferences: [{apiVersion: example.com/v1, kind: Widget, name: cart, uid: \"$uid\", controller: true}]"
  print_object "$2" v1 ConfigMap cart "data: {note: value-$1}" "$owner"
  is_whole "$1" "$2" || return 0
  print_object "$2" v1 Secret cart "stringData: {password: value-$1}" "$owner"
  print_volume "$1" "$2" cart
  print_object "$2" v1 PersistentVolumeClaim cart "$claim_spec" "$owner"
}

# Also makes the folder, which has to be below /tmp, because the controller deletes no other.
print_volume() { # INSTALLATION SHOP CLAIM
  local name=$2.$3.$1
  mkdir "$work/volumes/$name"
  echo orders >"$work/volumes/$name/orders"
  cat <<END
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: $name, annotations: {pv.kubernetes.io/provisioned-by: kubernetes.io/host-path}}
spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], persistentVolumeReclaimPolicy: Delete,
  claimRef: {namespace: $2, name: $3}, hostPath: {path: $work/volumes/$name}}
END
}

cause_accidents() { # SHOP...
  local shop
  for shop; do
    case $shop in
      *-kubectl-*) kubectl delete namespace "$shop" --namespace= --wait=false >/dev/null ;;
      *-etcdctl-*) delete_keys_of "$shop" ;;
      *-edit-*) kubectl scale deployment/web statefulset/db --namespace="$shop" --replicas=3 >/dev/null ;;
    esac
  done
  await are_deleted "$@"
}

# The volumes go first, so that their disks survive. The namespace is next, so that no controller creates anything in it.
delete_keys_of() { # SHOP
  local prefix
  lab etcdctl 1 del --prefix "/registry/persistentvolumes/$1."
  lab etcdctl 1 del "/registry/namespaces/$1"
  for prefix in $(lab etcdctl 1 get --prefix --keys-only /registry/ | grep -o "^.*/$1/" | sort -u); do lab etcdctl 1 del --prefix "$prefix"; done
} >/dev/null

are_deleted() { # SHOP...
  local shop
  { kube /api/v1/namespaces && kube /api/v1/persistentvolumes; } \
    | jq -r '.items[] | .spec.claimRef.namespace // .metadata.name' >"$work/left" || return
  for shop; do [[ $shop == *-edit-* ]] || ! grep -qx "$shop" "$work/left" || return; done
}

# ---- The commands

try_forms() { # SHOP...
  local shop keys
  for shop; do
    keys="keys /registry/namespaces/$shop from ${intact_at[$shop]}"
    case ${shop%%-*} in
      from | sealed) try_command "revert $keys" "$shop" ;;
      to) try_command "revert $keys to ${deleted_at[$shop]}" "$shop" ;;
      changed) try_command "revert $keys to ${deleted_at[$shop]} including changed" "$shop" ;;
      deleted | overwritten) try_command "revert $keys only ${shop%%-*}" "$shop" ;;
      restore | volumes) try_command "restore $keys" "$shop" ;;
      printed) try_printed "$shop" ;;
    esac
  done
}

try_printed() { # SHOP
  local commands command
  say_as bob "changes /registry/namespaces/$1"
  mapfile -t commands < <(grep -oE '(revert|restore) keys [^`]+' <<<"$answer" | awk '!known[$0]++')
  ((${#commands[@]} > 0)) || add_fault "$1: \`changes\` prints no command: $answer"
  for command in "${commands[@]}"; do try_command "$command" "$1"; done
}

try_volumes() { try_command "restore keys /registry/persistentvolumes/ from ${intact_at[$1]}" "$@"; } # SHOP...

try_undo_of_run() { [[ -z ${last_run[$1]:-} ]] || try_command "revert keys * from plan ${last_run[$1]}" "$@"; } # SHOP... of one run

try_undo_of_each_run() { # SHOP...
  local shop
  for shop; do try_undo_of_run "$shop"; done
}

try_command() { # COMMAND SHOP...: those that the command reaches
  local shop outcome
  look_before "${@:2}"
  carry_out "$1"
  trials=$((trials + 1))
  printf '%s\n' "\`$1\`: $outcome" "$card" >"$work/trials/$trials"
  for shop in "${@:2}"; do
    open_trial[$shop]=$trials
    [[ -e $work/trials/$shop.before ]] || select_shop "$shop" <"$work/round" >"$work/trials/$shop.before"
    echo "$card" >>"$work/trials/$shop.cards"
    [[ $outcome != 'plan done' ]] || last_run[$shop]=$plan
  done
}

# Sets `outcome`, and `card`, which is empty without a plan. A refusal is right, because it destroys nothing.
carry_out() { # COMMAND
  card=''
  say_as alice "$1 because of a test"
  if read_card; then
    approve_plan
    outcome="plan ${ended:-not started}"
    # shellcheck disable=SC2034  # add_row reads it
    if [[ $ended == 'done' ]]; then run_ms=$(run_milliseconds); else give_up_run "$1"; fi
  elif ! outcome=$(jq -ers 'first(.[] | select(.kind == "refusal")) | "refusal \(.code)"' "$work/answer.json"); then
    outcome='no plan'
    add_fault "\`$1\` got neither a plan nor a refusal: $answer"
  fi
}

# A halted run would block all later plans.
give_up_run() { # COMMAND
  add_fault "the run of \`$1\` is ${ended:-not started}: $(tail -n 3 <<<"$answer")"
  follow_run bob "abort $plan because it has halted"
}

# ---- The judge

# Prints NAMESPACE KIND NAME UID for each object and file. A volume and an address count for the namespace that uses them.
# A terminating object counts as gone. So does an address that no Service uses, which kube-apiserver frees at any time.
list_everything() {
  {
    kube /version "${list_urls[@]}" --max-time "$wait_seconds" | jq -rn '
      [inputs | (.kind // "" | rtrimstr("List")) as $kind | .items[]? | .kind = $kind]
      | [.[] | select(.kind == "Service") | [.metadata.namespace, .spec.clusterIP]] as $used
      | .[] | select(.metadata.deletionTimestamp | not)
      | select(.kind != "IPAddress" or ([.spec.parentRef.namespace, .metadata.name] | IN($used[])))
      | [.metadata.namespace // .spec.claimRef.namespace // .spec.parentRef.namespace // (select(.kind == "Namespace").metadata.name) // "-",
        .kind, .metadata.name, .metadata.uid] | join(" ")' || stop 2 "kube-apiserver does not list all objects."
    find "$work/volumes" -ignore_readdir_race -type f -printf '%P\n' | awk -F. '{ print $1, "file", $0, "-" }'
  } | sort
}

select_shop() { awk -v shop="$1" '$1 == shop'; } # SHOP: a list on stdin

begin_round() { # TITLE
  tell "$1"
  list_everything >"$work/round"
  rm -f "$work"/trials/*.{before,cards}
}

# A shop's earlier trial ends where its next one begins. What that destroys later still counts, for the next one.
look_before() { # SHOP...
  local shop tried=()
  for shop; do [[ -z ${open_trial[$shop]:-} ]] || tried+=("$shop"); done
  ((${#tried[@]} > 0)) || return 0
  [[ -z $card ]] || sleep 3
  list_everything >"$work/now"
  for shop in "${tried[@]}"; do judge_trial "$shop"; done
}

end_round() {
  local shop gone
  sleep "$reaction_seconds"
  list_everything >"$work/now"
  gone=$(comm -23 "$work/round" "$work/now" | awk -v tried=" ${!open_trial[*]} " '!index(tried, " " $1 " ") { print $1, $2, $3 }')
  [[ -z $gone ]] || add_fault "gone outside the namespaces of the commands: $(paste -sd, <<<"$gone")"
  for shop in $(printf '%s\n' "${!open_trial[@]}" | sort); do judge_trial "$shop"; done
  kill -0 "$controllers" || wrong "kube-controller-manager has ended: $(tail -n 3 "$work/controllers.log")"
}

judge_trial() { # SHOP
  local trial=$work/trials/${open_trial[$1]} kind name named='' unnamed='' line
  while read -r _ kind name _; do
    if is_named "$1" "$kind" "$name" "$trial"; then named+=" $kind/$name"; else unnamed+=" $kind/$name"; fi
  done < <(comm -23 "$work/trials/$1.before" "$work/now")
  line="$1: $(head -n 1 "$trial")"
  echo "  $line${named:+; gone as the card said:$named}; ${unnamed:+GONE:}${unnamed:-nothing ${named:+else }is gone}"
  [[ -z $unnamed ]] || echo "$line; gone:$unnamed" >>"$work/faults"
  select_shop "$1" <"$work/now" >"$work/trials/$1.before"
  unset "open_trial[$1]"
}

# Any card of the round may name the pods, because their controller can be slower than the next command.
is_named() { # SHOP KIND NAME TRIAL
  if [[ $2 == Pod ]]; then
    grep -q 'replaces or removes pods' "$work/trials/$1.cards"
  else
    [[ $2 =~ ^($replaceable_kinds)$ ]] && grep -q "^$1 $2 $3 " "$work/now" \
      && grep -q 'replaced by' "$4" && grep -qiE "\b${2%y}(y|s|ies)?\`? \([0-9]+\)" "$4"
  fi
}

# Prints the objects and files from before the accident that match, and are absent now.
list_lacking() { grep -E "$2" "$work/trials/$1.intact" | comm -23 - "$work/now" | awk '{ printf " %s/%s", $2, $3 }'; } # SHOP PATTERN

# `only overwritten` is not meant to bring anything back.
expect_handmade_back() { # SHOP...
  local shop lacking
  for shop; do
    lacking=$(list_lacking "$shop" ' handmade ')
    [[ -z $lacking || $shop == overwritten-* ]] || add_fault "$shop: not back:$lacking"
  done
}

expect_claims_back() { # SHOP...
  local shop lacking phases
  for shop; do
    lacking=$(list_lacking "$shop" ' (PersistentVolume|PersistentVolumeClaim|file) ')
    [[ -z $lacking ]] || add_fault "$shop: not back:$lacking"
    phases=$(kubectl get persistentvolumeclaims --namespace="$shop" --output='jsonpath={.items[*].status.phase}')
    [[ $phases == 'Bound Bound Bound' ]] || add_fault "$shop: the three claims are not all bound: ${phases:-none exists}"
  done
}

add_fault() { echo "$1" | tee -a "$work/faults" | sed 's/^/  FAULT: /'; } # TEXT

give_undo_verdict() {
  local from
  [[ ! -s $work/faults ]] || wrong "the faults of $trials commands:"$'\n'"$(<"$work/faults")"
  # Only the writer's ConfigMaps may be in its namespace, because the check of writes compares them all.
  stop_controllers
  kubectl delete configmap kube-root-ca.crt --namespace=default >/dev/null
  from=$(($(acknowledged) + 1))
  start_writing create_config_map
  check_kubernetes kube-undo "$from"
}
