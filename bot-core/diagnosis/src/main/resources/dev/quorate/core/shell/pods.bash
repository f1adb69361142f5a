# shellcheck shell=bash disable=SC2154,SC2034,SC2016  # a part of the script that PlanScript.java assembles
# The first argument of each function is a pod.
q_pod() { q_kubectl get pod "$1" -o json | jq -re --arg etcd "$q_etcd" --arg join "$q_join" --arg name "${3-}" "$2"; }
q_sh() { q_kubectl exec "$1" -c "$q_helper" "${@:3}" -- sh -ec "$2"; }
q_same() {
  local uid; uid=$(q_kubectl get pod "$1" --ignore-not-found -o 'jsonpath={.metadata.uid}') && [ "${uid:-none}" = "$2" ] ||
    fail 'This is another pod or cluster. Check your context, and ask diagnose again.'
}
# A new container gets etcd's user. The pod's version is dropped, because kubelet changes a crashing pod at any moment.
q_beside() {
  ! q_pod "$1" 'any(.spec.ephemeralContainers[]?; .name == $name)' "$2" >/dev/null || return 0
  q_pod "$1" '(.status.containerStatuses[] | select(.name == $etcd).user.linux.uid) as $user | del(.metadata.resourceVersion)
    | .spec.ephemeralContainers += [.spec.containers[] | select(.name == $etcd)
    | {$name, command, args, env, envFrom, workingDir, securityContext, imagePullPolicy,
      volumeMounts: .volumeMounts | map(select(.subPath // .subPathExpr | not))} | .securityContext.runAsUser //= $user | '"$3]" "$2" |
    q_kubectl replace --raw "/api/v1/namespaces/$q_namespace/pods/$1/ephemeralcontainers" -f - >/dev/null
}
q_succeeds() {
  local end='.status.ephemeralContainerStatuses[] | select(.name == $name).state.terminated'
  repeat q_pod "$1" "$end" "$2" && q_pod "$1" "$end.exitCode == 0" "$2" >/dev/null || { q_kubectl logs "$1" -c "$2" >&2; return 1; }
}
# Before Kubernetes 1.34, nothing tells whether kubelet has seen the change.
q_stopped() {
  sleep 5
  repeat q_pod "$1" '(.status.observedGeneration // .metadata.generation) == .metadata.generation and all(.status
    | .containerStatuses[], .ephemeralContainerStatuses[]? | select(.name == $etcd or (.name | startswith($join))); .state.running == null)'
}
q_etcdctl() {
  local container
  container=$(q_pod "$1" '[.status.ephemeralContainerStatuses[]? | select(.state.running).name | select(startswith($join))][-1] // $etcd') &&
    q_kubectl exec "$1" -c "$container" -- etcdctl ${login:+"--user=$login"} "${@:2}"
}
# What the members advertise may not fit their certificates, so each pod is asked about itself.
call() {
  local flag word words=()
  for word; do [ "$word" = --cluster ] || words+=("$word"); done
  ((${#words[@]} < $#)) || { call_pod "$@"; return; }
  for flag in "${q_endpoints[@]}"; do call_pod "$flag" "${words[@]:1}" || true; done
}
# A database lists a new member only when it has all that the cluster had at the join. BusyBox's grep ends a line at NUL.
q_joined() {
  local id; id=$(etcdctl "$4" member list | grep -F ", started, $2, " | cut -d, -f1) &&
    q_sh "$1" "tr -d '\\0' <$3/member/snap/db | grep -qF $id"
}
q_below_quota() {
  q_sh "$1" "test \$(stat -c %s $2/member/snap/db) -lt $3" ||
    fail "$1 has outgrown its quota, and its restart would block all writes. Raise quota-backend-bytes first."
}
# force-new-cluster drops the end of the log, but not what the database has applied from it. So etcd must take a
# snapshot, which new members get in place of that log. alarm list goes through Raft, and so causes one.
q_snap() { q_sh "$1" "ls $2/member/snap/*.snap 2>/dev/null | tail -n 1"; }
q_note_snap() { q_snap "$@" >"$progress.snap"; }
q_has_new_snap() { local new; etcdctl "$3" alarm list && new=$(q_snap "$1" "$2") && [ "$new" != "$(cat "$progress.snap")" ]; }
# Takes the image, the tool, the database and the log. The pod must be held, because a running etcd locks its database.
q_revision() {
  local found; found=$(q_sh "$1" "ls -d $4 $5 2>/dev/null || true") || return
  [ -n "$found" ] || { echo 0; return; }
  q_beside "$1" "$q_status" ".image = \"$2\" | .args = null | .command = [\"$3\", \"snapshot\", \"status\", \"-wfields\", \"$4\"]" &&
    q_succeeds "$1" "$q_status" && q_kubectl logs "$1" -c "$q_status" | grep '^"Revision"' | tr -dc 0-9
}
q_has_data() { q_sh "$1" "ls $2/member/snap/db $3/*.wal" || fail "$1 has no data to recover from."; }
# Takes the directory and the bytes that it needs. Further arguments name a pod, a factor and files whose size is added.
q_room() {
  local kib=0
  (($# == 3)) || kib=$(($5 * $(q_sh "$4" "du -ck ${*:6}" | tail -n 1 | cut -f1))) || return
  q_sh "$1" "test \$((\$(stat -f -c '%a * %S' $2))) -gt $(($3 + kib * 1024))" ||
    fail "The volume of $1 is too full. Enlarge its claim, and ask again."
}
