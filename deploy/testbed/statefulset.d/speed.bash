# shellcheck shell=bash disable=SC2034,SC2154  # deploy/testbed/statefulset and story.bash share these variables
# Repairs by a script of the same kubectl commands as the bot's, which saves and compares nothing.

speed_rounds=3

story_plan_speed() {
  local round started
  read_template
  for ((round = 0; round < speed_rounds; round++)); do
    break_for_plan etcd-1 wipe data-wiped
    replace etcd-1
    await is_healthy
    break_for_plan etcd-1 wipe data-wiped
    started=$(milliseconds)
    poll_seconds=0.3 replace_by_hand etcd-1 etcd-0 etcd-2
    tell "the script took $(($(milliseconds) - started)) ms"
    await is_healthy
  done
}

# Sets `image`, `data` and `scheme`.
read_template() {
  read -r image data < <(kubectl get statefulset etcd -o json \
    | jq -r '.spec.template.spec.containers[0] | "\(.image) \(.volumeMounts[] | select(.name == "data").mountPath)/data"')
  scheme=http
  [[ ${flags[*]} != *--tls-secret* ]] || scheme=https
}

replace_by_hand() { # POD VOTER...
  hold_by_hand "$1"
  add_tools "$1"
  await etcdctl_at "$2" member remove "$(find_member_id "$1" "$2")" >/dev/null
  join_by_hand "$@"
  await pod_is "$1" '.status.containerStatuses[0].ready'
}

hold_by_hand() { # POD...
  local pod
  kubectl set image "${@/#/pod/}" etcd=HELD-FOR-REPAIR >/dev/null
  for pod; do
    await pod_is "$pod" '.status.observedGeneration == .metadata.generation and .status.containerStatuses[0].state.running == null'
  done
}

join_by_hand() { # POD VOTER...
  local pod peers=''
  for pod; do peers+=,$pod=$(url_of "$pod"):2380; done
  kubectl exec "$1" -c tools -- mv "$data/member" "$data/member.$EPOCHSECONDS"
  await etcdctl_at "$2" member add "$1" --learner --peer-urls "$(url_of "$1"):2380" >/dev/null
  start_once "$1" --initial-cluster-state=existing "--initial-cluster=${peers#,}"
  await find_member_id "$1" "$2" >/dev/null
  recreate_by_hand "$1"
  await etcdctl_at "$2" member promote "$(find_member_id "$1" "$2")" >/dev/null
}

recreate_by_hand() { # POD
  local old
  old=$(kubectl get pod "$1" -o 'jsonpath={.metadata.uid}')
  kubectl delete pod "$1" --wait=false >/dev/null
  await pod_is "$1" ".metadata.uid != \"$old\" and .status.containerStatuses[0].state.running != null"
}

pod_is() { kubectl get pod "$1" -o json 2>/dev/null | jq -e "$2" >/dev/null; } # POD FILTER

add_tools() { add_container "$1" tools '.image = "busybox:1.37" | .command = ["sh", "-c", "trap exit TERM; sleep 3600 & wait"]'; } # POD

# etcd refuses a variable beside the flag of the same name.
start_once() { # POD FLAG...
  add_container "$1" once ".image = \"$image\" | .command = (.command // [\"etcd\"]) + (\"${*:2}\" | split(\" \"))
    | del(.env[] | select(.name | test(\"INITIAL_CLUSTER\")))"
}

add_container() { # POD NAME FILTER
  kubectl patch pod "$1" --subresource ephemeralcontainers -p "$(kubectl get pod "$1" -o json | jq -c ".spec.containers[0]
    | {name: \"$2\", command, env, volumeMounts, securityContext} | del(.volumeMounts[] | select(.subPath)) | $3
    | {spec: {ephemeralContainers: [.]}}")" >/dev/null
  await pod_is "$1" ".status.ephemeralContainerStatuses[]? | select(.name == \"$2\") | .state.waiting == null"
}

url_of() { echo "$scheme://$1.etcd.store.svc.cluster.local"; } # POD

# `lab etcdctl` takes longer to start than most commands.
etcdctl_at() { # POD ARGUMENT...
  local login=()
  [[ $scheme == http ]] || login=(--cacert="$state/ca.pem" --cert="$state/bot.pem" --key="$state/bot.key")
  env -i "$state/etcd/usr/bin/etcdctl" --endpoints="$(url_of "$1"):2379" "${login[@]}" ${password:+--user="root:$password"} "${@:2}" \
    2>>"$work/said"
}

find_member_id() { etcdctl_at "$2" member list | grep -F ", started, $1, " | cut -d, -f1; } # POD VOTER
