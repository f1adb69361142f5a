# shellcheck shell=bash disable=SC2034,SC2154  # deploy/testbed/statefulset and story.bash share these variables
# The stories that follow the work by hand which no other story reaches. They read commands, and no sentences.

hand_stories=(hand-no-role hand-rollout hand-image hand-foreign-data hand-host-path hand-deleted-claim hand-full-volume
  hand-hook hand-right hand-new-set)

# Follows DELETE_POD, RESTART_PODS, HOLD, REMOVE_MEMBER, SCALE_BACK.
story_hand_no_role() {
  local before
  kubectl delete -f "$work/init/quorate-repair-role.yaml" --ignore-not-found >/dev/null
  follow_refusal 'restart member etcd-1' 'delete pod etcd-1'
  await_rollout
  before=$(list_pods)
  follow_refusal 'restart members' 'rollout restart'
  await_rollout
  has_restarted_all "$before" || wrong 'a pod was not restarted.'
  follow_refusal 'stop member etcd-1' HELD-FOR-REPAIR
  follow pod-repair-unfinished
  follow_refusal 'remove member etcd-1' 'member remove'
  follow data-of-removed-member
  kubectl scale statefulset etcd --replicas=2 >/dev/null
  follow pod-missing
}

# The rollout begins with the damaged pod, and waits for it.
# Follows PAUSE_ROLLOUT.
story_hand_rollout() {
  break_for_plan etcd-2 damage-database database-damaged
  kubectl rollout restart statefulset etcd >/dev/null
  follow_refusal 'replace member etcd-2' '"partition":3'
  await finds database-damaged
  replace etcd-2
  set_partition 0
  await_rollout
}

# The held pod is older than the template, so the template does not tell its image.
# Follows NAME_IMAGE.
story_hand_image() {
  local image
  allow_repairs
  image=$(image_of etcd-1)
  set_partition 3
  kubectl rollout restart statefulset etcd >/dev/null
  save_snapshot
  hold_by_hand etcd-1
  await refuses_with 'restore cluster from latest' =IMAGE
  paste_lines "${printed/=IMAGE/=$image}"
  rebuild 'restore cluster from latest'
  set_partition 0
  await_rollout
}

# An aborted replacement leaves the pod held with its helper, which shows the data of another cluster.
# Follows MOVE_DATA.
story_hand_foreign_data() {
  local etcd volume url=http://127.0.0.1:32379
  allow_repairs
  volume=$(volume_on 2)
  etcd=$("$root/deploy/tools/etcd-binary" etcd "$(sed -n 's/^etcd //p' "$state/up")")
  env -i "$etcd" --data-dir="$volume/foreign" --listen-client-urls="$url" --advertise-client-urls="$url" \
    --listen-peer-urls=http://127.0.0.1:0 2>/dev/null &
  await env -i "$state/etcd/usr/bin/etcdctl" --endpoints="$url" put owner somebody-else >>"$work/said" 2>&1
  kill $!
  wait $! || true
  hold_by_hand etcd-1
  chown -R --reference="$volume/data" "$volume/foreign"
  rm -r "$volume/data"
  mv "$volume"/{foreign,data}
  stop_at 'replace member etcd-1' 'Add a helper'
  follow_run bob "abort $plan"
  await finds cluster-id-mismatch
  paste_lines "$(commands_for cluster-id-mismatch)"
  replace etcd-1
  compgen -G "$volume/data/member.foreign/snap/db" >/dev/null || wrong 'the foreign data was not kept.'
}

# Follows PIN_VOLUME.
story_hand_host_path() {
  allow_repairs
  untie_volume disk-2
  await refuses_with 'restart member etcd-1' 'patch pv disk-2'
  diagnose
  paste_lines "$(commands_for pod-data-not-durable)"
  run_on_one_pod 'restart member etcd-1'
  [[ $(kubectl get pod etcd-1 -o 'jsonpath={.spec.nodeName}') == node2 ]] || wrong 'the pod has left its data.'
}

# Makes it a hostPath without an affinity. A volume's source cannot be changed, so the object is made anew while its pod runs.
untie_volume() { # VOLUME
  kubectl get pv "$1" -o json | jq '{apiVersion, kind, metadata: {name: .metadata.name}, spec}
    | .spec |= (.hostPath = .local | del(.local, .nodeAffinity))' >"$work/volume.json"
  kubectl delete pv "$1" --wait=false >/dev/null
  kubectl patch pv "$1" -p '{"metadata":{"finalizers":null}}' >/dev/null
  kubectl create -f "$work/volume.json" >/dev/null
}

# Follows KEEP_VOLUME, REBIND_VOLUME.
story_hand_deleted_claim() {
  allow_repairs
  kubectl patch pv disk-2 -p '{"spec":{"persistentVolumeReclaimPolicy":"Delete"}}' >/dev/null
  kubectl delete pvc data-etcd-1 --wait=false >/dev/null
  await finds pod-data-not-durable
  paste_lines "$(commands_for pod-data-not-durable)"
  expect "$(kubectl get pv disk-2)" Retain
  wipe etcd-0 etcd-2
  await has_opening_holds
  paste_opening_holds
  follow_refusal 'recover cluster from etcd-1' 'patch pv disk-2'
  await has_found_its_data etcd-1
  diagnose
  rebuild 'recover cluster from etcd-1'
}

has_found_its_data() { [[ $(kubectl logs "$1" 2>&1) == *'restarting local member'* ]]; } # POD

# The lab has no provisioner, so the volume is a tmpfs that the story enlarges as the claim asks. It fills up while
# etcd is stopped, because a running etcd has 64 MB of its log allocated in advance.
# Follows REPAIR_OUTSIDE.
story_hand_full_volume() {
  hold_by_hand etcd-1
  lab ssh node2 "sudo sh -ec 'mount --mkdir -t tmpfs -o size=200M tmpfs /mnt/small; cd /mnt/disks
    cp -a --sparse=always etcd/. /mnt/small; mv etcd etcd.away; ln -s /mnt/small etcd'"
  lab ssh node2 'sudo dd if=/dev/zero of=/mnt/small/filler bs=1M count=200' 2>/dev/null || true
  kubectl delete pod etcd-1 >/dev/null
  await finds disk-full
  kubectl patch storageclass local -p '{"allowVolumeExpansion":true}' >/dev/null
  KUBE_EDITOR='sed -i s/1Gi/2Gi/' paste_lines "$(commands_for disk-full)"
  lab ssh node2 "sudo mount -o remount,size=$(kubectl get pvc data-etcd-1 -o 'jsonpath={.spec.resources.requests.storage}' | tr -d i) /mnt/small"
  installed=''
}

# Each old pod runs the hook once more, and joins as a new member.
# Follows EDIT_CHART.
story_hand_hook() {
  install_for chart-bitnami-8
  allow_repairs
  await finds_about_hook bitnami-deletes-data
  save_snapshot
  kubectl patch statefulset etcd --type=json -p '[{"op": "remove", "path": "/spec/template/spec/containers/0/lifecycle"}]' >/dev/null
  await_rollout
  await finds_about_hook ''
  run_on_one_pod 'restart member etcd-1'
  installed=''
}

# Follows CONFIGURE_BOT.
story_hand_right() {
  install_for chart-groundhog2k
  break_for_plan etcd-1 wipe data-wiped
  kubectl get roles -o json | jq 'del(.items[].rules[] | select(.resources == ["configmaps"]))' | kubectl replace -f - >/dev/null
  follow_refusal 'replace member etcd-1' 'patch role'
  replace etcd-1
}

# The new set has a bot of its own, from `quorate init`.
# Follows MOVE_TO_NEW_SET.
story_hand_new_set() {
  local pod home=$work/moved
  install_for chart-karmada
  check_setup
  expect "$checked" 'new StatefulSet'
  lab load stop
  await has_no_leased_keys
  save_snapshot
  install_new_set
  mkdir "$home"
  "$program" init -n store --statefulset moved --name lab --config "$home/quorate.yaml" --people alice,bob,carol </dev/null >>"$work/said"
  kubectl apply -f "$home/quorate-role.yaml" -f "$home/quorate-repair-role.yaml" >/dev/null
  install -D "$(find "$state" -path '*/snapshots/lab/*.db' -printf '%T@ %p\n' | sort -n | sed -n '$s/[^ ]* //p')" "$home/state/snapshots/lab/old.db"
  sed -i "s|console: {.*|console: {socket: $socket, allow-as: true}|" "$home/quorate.yaml"
  KUBECONFIG=$work/bot.conf start_bot serve --config "$home/quorate.yaml"
  run_plan 'restore cluster from old.db'
  for pod in moved-{0..2}; do
    [[ $(list_keys ask_new_set "$pod") == "$(list_keys lab etcdctl etcd-0)" ]] || wrong "$pod has other keys than etcd-0."
  done
  start_bot_and_listen
  installed=''
}

has_no_leased_keys() { [[ -z $(lab etcdctl etcd-0 get leased/ --prefix --keys-only) ]]; }

# The lab's own manifests under the name `moved`, without TLS, and on new volumes.
install_new_set() {
  local host members domain=moved.store.svc.cluster.local
  for host in 1 2 3; do
    mkdir "$(volume_on "$host")-moved"
    kubectl get pv disk-4 -o json | jq --arg host "$host" '{apiVersion, kind, metadata: {name: "moved-\($host)"}, spec}
      | .spec |= (.storageClassName = "moved" | .local.path += "-moved" | (.. | select(. == "node4")) = "node\($host)")'
  done | kubectl create -f - >/dev/null
  members=$(printf '%s\n' moved-{0..2} | sed "s|.*|&=http://&.$domain:2380|" | paste -sd,)
  sed -E "/# with TLS$/d; s/(\{name|app|serviceName|storageClassName): (etcd|local)/\1: moved/g; s|@MEMBERS@|$members|; s/@REPLICAS@/3/
    s|@IMAGE@|$(image_of etcd-0)|; s/@SCHEME@/http/; s/@DOMAIN@/$domain/" "$root/deploy/testbed/lab.d/flavors/statefulset/etcd.yaml" | kubectl apply -f - >/dev/null
  kubectl rollout status statefulset moved --timeout="${wait_seconds}s" >/dev/null
}

image_of() { kubectl get pod "$1" -o 'jsonpath={.spec.containers[0].image}'; } # POD

ask_new_set() { kubectl exec "$1" -- etcdctl "${@:2}"; } # POD ARGUMENT...

list_keys() { "$@" get '' --from-key --write-out=json | jq -ec .kvs; } # ETCDCTL...

# Sets `printed` to the commands in the refusal: a script, or lines of kubectl. It moves the leader if that is advised.
refuses_with() { # WORDS PART-OF-A-COMMAND
  is_refused "$1" '' || return
  [[ ! $answer =~ move\ leader\ to\ etcd-[0-2] ]] || { run_plan "${BASH_REMATCH[0]}"; return 1; }
  printed=$(sed -nE '/\( set -e/,/echo Done \)/{p; d}; s/.*(kubectl -n [^`]*).*/\1/p' <<<"$answer")
  [[ $printed == *"$2"* ]]
}

follow_refusal() { # WORDS PART-OF-A-COMMAND
  await refuses_with "$@"
  paste_lines "$printed"
}

hold_by_hand() { # POD
  kubectl set image "pod/$1" etcd=HELD-FOR-REPAIR >/dev/null
  await finds pod-repair-unfinished
}

set_partition() { kubectl patch statefulset etcd -p '{"spec":{"updateStrategy":{"rollingUpdate":{"partition":'"$1"'}}}}' >/dev/null; }

await_rollout() {
  kubectl rollout status statefulset etcd --timeout="${run_seconds}s" >/dev/null
  await is_healthy
}
