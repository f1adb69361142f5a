#!/bin/sh
# Starts etcd as it is, unless the hook has removed the member.
# shellcheck source-path=SCRIPTDIR source=members.sh
. /opt/bitnami/scripts/etcd/members.sh

if [ -e /bitnami/etcd/member_removal.log ]; then
  join_again
  rm /bitnami/etcd/member_removal.log
elif has_data; then
  export ETCD_INITIAL_CLUSTER_STATE=existing
fi
exec "$@"
