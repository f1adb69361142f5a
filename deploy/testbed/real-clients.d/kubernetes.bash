# shellcheck shell=bash disable=SC2154  # the other parts have `work`, `state`, `members`, `near` and `scheme`
# A kube-apiserver that keeps its objects in the lab's etcd. No repair restarts it. It compacts every ten seconds.

# shellcheck disable=SC2120  # another part passes them
start_apiserver() { # [CERTIFICATE KEY]: what it shows to etcd
  local folder=$work/apiserver servers trust=()
  install -d -m 700 "$folder"
  openssl genrsa -out "$folder/accounts.key" 2048 2>/dev/null
  kube_token=$(openssl rand -hex 16)
  echo "$kube_token,story,1,system:masters" >"$folder/tokens"
  if [[ $scheme == https ]]; then
    # kube-apiserver knows no password for etcd. The common name of its certificate is its user.
    openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 1 -subj /CN=root -CA "$state/ca.pem" -CAkey "$state/ca.key" \
      -addext basicConstraints=CA:FALSE -addext extendedKeyUsage=clientAuth -keyout "$folder/etcd.key" -out "$folder/etcd.pem" 2>/dev/null
    trust=(--etcd-cafile="$state/ca.pem" --etcd-certfile="${1:-$folder/etcd.pem}" --etcd-keyfile="${2:-$folder/etcd.key}")
  fi
  servers=$(printf "$scheme://%s:2379," "${members[@]}")
  apiserver_flags=(--etcd-servers="${servers%,}" "${trust[@]}" --etcd-compaction-interval=10s
    --bind-address=127.0.0.1 --advertise-address="$near" --cert-dir="$folder" --token-auth-file="$folder/tokens"
    --service-cluster-ip-range=10.96.0.0/24 --service-account-issuer=https://lab.invalid
    --service-account-key-file="$folder/accounts.key" --service-account-signing-key-file="$folder/accounts.key")
  run_apiserver
  : >"$work/given-up"
  start_writing create_config_map
}

# Sets `apiserver`.
run_apiserver() { # [FLAG...]
  "$kube_apiserver" "${apiserver_flags[@]}" "$@" >"$work/apiserver.log" 2>&1 </dev/null &
  apiserver=$!
  eventually kube /readyz >/dev/null 2>&1 || stop 2 "kube-apiserver did not get ready: $(tail -n 3 "$work/apiserver.log")"
}

restart_apiserver() { # [FLAG...]
  { kill -KILL "$apiserver" && wait "$apiserver"; } 2>/dev/null || true
  run_apiserver "$@"
}

kube() { # PATH CURL-OPTION...
  curl --silent --show-error --fail --max-time 10 --noproxy '*' --cacert "$work/apiserver/apiserver.crt" \
    --header "Authorization: Bearer $kube_token" "${@:2}" "https://127.0.0.1:6443$1"
}

# Prints the resource version, which is etcd's revision.
create_config_map() { # NUMBER
  local answer
  answer=$(kube /api/v1/namespaces/default/configmaps --header 'Content-Type: application/json' \
    --data "{\"metadata\": {\"name\": \"story-$1\"}, \"data\": {\"number\": \"$1\"}}") || return
  [[ $answer =~ \"resourceVersion\":\ *\"([0-9]+)\" ]] && echo "${BASH_REMATCH[1]}"
}

listed() { kube "/api/v1/namespaces/default/configmaps$1" | jq -r '.items[].metadata.name | ltrimstr("story-")' | sort; } # QUERY

stored_on() { # HOST
  range_on "$1" '{key: "/registry/configmaps/default/", range_end: "/registry/configmaps/default0"}' \
    | jq -r '.kvs[]?.key | @base64d | ltrimstr("/registry/configmaps/default/story-")' | sort
}

# Leaves in $work/views what the API server lists, what its cache lists, and what each member holds.
all_views_agree() {
  local view
  mkdir -p "$work/views"
  listed '' >"$work/views/list" || return
  listed '?resourceVersion=0' >"$work/views/cache" || return
  for view in "${members[@]}"; do stored_on "$view" >"$work/views/$view" || return; done
  for view in cache "${members[@]}"; do cmp -s "$work/views/list" "$work/views/$view" || return; done
}

# The client has to write again, and then every view has to hold exactly what is owed.
check_kubernetes() { # STORY FROM-LINE
  local missing back
  await_writes 20
  stop_writing
  eventually all_views_agree || wrong "the list, the cache and the members differ:"$'\n'"$(cd "$work/views" && wc -l -- *)"
  cut -d' ' -f1 "$work/acknowledged" | sort | comm -23 - <(sort "$work/given-up") >"$work/owed"
  missing=$(lacking "$work/owed" "$work/views/list")
  ((missing == 0)) || wrong "$missing of $(wc -l <"$work/owed") acknowledged objects are missing."
  back=$(awk '$3 <= last { print last " to " $3; exit } { last = $3 }' "$work/acknowledged")
  [[ -z $back ]] || wrong "the resource version went from $back."
  add_row "$1" "$missing" "$(lacking "$work/given-up" "$work/views/list")" "$2"
}
