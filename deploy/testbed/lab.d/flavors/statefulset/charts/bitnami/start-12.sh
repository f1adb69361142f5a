#!/bin/sh
# Repairs a removed member and an empty volume by itself. If the trial start crashes, it waits for ever, and says nothing.
# shellcheck source-path=SCRIPTDIR source=members.sh
. /opt/bitnami/scripts/etcd/members.sh

# A lone member has no list of members.
[ -n "$ETCD_INITIAL_CLUSTER" ] || exec "$@"

accepted='established TCP streaming connection'
rejected='permanently removed|ID mismatch'

if has_data; then
  # The trial needs a healthy majority without this pod.
  ask_others endpoint health >/dev/null 2>&1 || exec "$@"
  echo "$ETCD_NAME has data, and tries whether it is still a member"
  trial=$(mktemp)
  etcd >>"$trial" 2>&1 &
  until grep -qE "$accepted|$rejected" "$trial"; do sleep 1; done
  kill $! 2>/dev/null
  wait
  if grep -qE "$rejected" "$trial"; then join_again; fi
  rm "$trial"
elif [ -n "$(own_id)" ]; then
  join_again
fi
exec "$@"
