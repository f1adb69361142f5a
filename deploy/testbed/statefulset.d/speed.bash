# shellcheck shell=bash disable=SC2034,SC2154  # deploy/testbed/statefulset and story.bash share these variables
# Measures `replace member` beside a script of the same kubectl commands, which saves and compares nothing.

speed_rounds=5

story_plan_speed() {
  local round started
  for ((round = 0; round < speed_rounds; round++)); do
    break_for_plan etcd-1 wipe data-wiped
    replace etcd-1
    await is_healthy
    break_for_plan etcd-1 wipe data-wiped
    started=$(milliseconds)
    poll_seconds=0.3 replace_by_hand etcd-1
    tell "the script took $(($(milliseconds) - started)) ms"
    await is_healthy
  done
}

replace_by_hand() { # POD
  local image old
  image=$(kubectl get pod "$1" -o 'jsonpath={.spec.containers[0].image}')
  kubectl set image "pod/$1" etcd=HELD-FOR-REPAIR >/dev/null
  await pod_is "$1" '.status.observedGeneration == .metadata.generation and .status.containerStatuses[0].state.running == null'
  add_container "$1" tools '.image = "busybox:1.37" | .command = ["sh", "-c", "trap exit TERM; sleep 3600 & wait"]'
  await etcdctl_in_pod member remove "$(find_member_id "$1")"
  kubectl exec "$1" -c tools -- mv /var/lib/etcd/data/member "/var/lib/etcd/data/member.$EPOCHSECONDS"
  await etcdctl_in_pod member add "$1" --learner --peer-urls "https://$1.etcd.store.svc.cluster.local:2380" >/dev/null
  add_container "$1" once ".image = \"$image\" | .command += [\"--initial-cluster-state=existing\"]"
  await find_member_id "$1" >/dev/null
  old=$(kubectl get pod "$1" -o 'jsonpath={.metadata.uid}')
  kubectl delete pod "$1" --wait=false >/dev/null
  await pod_is "$1" ".metadata.uid != \"$old\" and .status.containerStatuses[0].state.running != null"
  await etcdctl_in_pod member promote "$(find_member_id "$1")"
  await pod_is "$1" '.status.containerStatuses[0].ready'
} >>"$work/said"

pod_is() { kubectl get pod "$1" -o json 2>/dev/null | jq -e "$2" >/dev/null; } # POD FILTER

add_container() { # POD NAME FILTER
  kubectl patch pod "$1" --subresource ephemeralcontainers -p "$(kubectl get pod "$1" -o json | jq -c ".spec.containers[0]
    | {name: \"$2\", command, env, volumeMounts, securityContext} | $3 | {spec: {ephemeralContainers: [.]}}")"
  await pod_is "$1" ".status.ephemeralContainerStatuses[]? | select(.name == \"$2\") | .state.waiting == null"
}

etcdctl_in_pod() {
  kubectl exec etcd-0 -c etcd -- etcdctl --endpoints=https://etcd-0.etcd.store.svc.cluster.local:2379 --cacert=/tls/ca.crt \
    --cert=/tls/tls.crt --key=/tls/tls.key --user="root:$password" "$@" 2>>"$work/said"
}

find_member_id() { etcdctl_in_pod member list | grep -F ", started, $1, " | cut -d, -f1; } # POD
