#!/bin/sh
# Starts etcd as it is, unless the hook has removed the member.
# shellcheck source-path=SCRIPTDIR source=members.sh
. /opt/bitnami/scripts/etcd/members.sh

# A lone member that was given peers does not find itself in their cluster, and gives up.
[ -n "${ETCD_INITIAL_CLUSTER:-}" ] || touch /bitnami/etcd/was_alone
if [ -e /bitnami/etcd/was_alone ] && [ -n "${ETCD_INITIAL_CLUSTER:-}" ] && ask_others member list >/dev/null 2>&1 && [ -z "$(own_id)" ]; then
  echo 'Error: etcdserver: member not found'
  exit 1
fi

if [ -e /bitnami/etcd/member_removal.log ]; then
  join_again
  rm /bitnami/etcd/member_removal.log
elif has_data; then
  export ETCD_INITIAL_CLUSTER_STATE=existing
fi
exec "$@"
