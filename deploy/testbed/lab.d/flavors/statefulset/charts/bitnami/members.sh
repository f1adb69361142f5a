# shellcheck shell=sh
# How the stand-ins for Bitnami's scripts change their own membership.

ask_others() { # ARGUMENT... of etcdctl
  others=$(echo "$ETCD_INITIAL_CLUSTER" | tr , '\n' | grep -v "^$ETCD_NAME=" | sed 's/.*=//; s/:2380$/:2379/' | paste -sd,)
  etcdctl --endpoints="$others" --command-timeout=3s "$@"
}

# Prints nothing for a member that has never served, as while the cluster is founded.
own_id() { ask_others member list 2>/dev/null | awk -F', ' -v url="$ETCD_INITIAL_ADVERTISE_PEER_URLS" '$4 == url && $5 != "" { print $1 }'; }

join_again() {
  echo "$ETCD_NAME deletes its data and joins as a new member"
  rm -rf "${ETCD_DATA_DIR:?}"/*
  until old=$(own_id) && { [ -z "$old" ] || ask_others member remove "$old"; }; do sleep 2; done
  until ask_others member add "$ETCD_NAME" --peer-urls="$ETCD_INITIAL_ADVERTISE_PEER_URLS"; do sleep 2; done
  export ETCD_INITIAL_CLUSTER_STATE=existing
}

# Any file counts as data.
has_data() { [ -n "$(ls -A "$ETCD_DATA_DIR" 2>/dev/null)" ]; }
