#!/bin/sh
# Repairs a removed member and an empty volume by itself. If the trial start crashes, it waits for ever, and says nothing.
# shellcheck source-path=SCRIPTDIR source=members.sh
. /opt/bitnami/scripts/etcd/members.sh

accepted='established TCP streaming connection'
rejected='permanently removed|ID mismatch'

if has_data; then
  echo "$ETCD_NAME has data, and tries whether it is still a member"
  : >/tmp/trial.log
  etcd >>/tmp/trial.log 2>&1 &
  until grep -qE "$accepted|$rejected" /tmp/trial.log; do sleep 1; done
  kill $! 2>/dev/null
  wait
  if grep -qE "$rejected" /tmp/trial.log; then join_again; fi
elif [ -n "$(own_id)" ]; then
  join_again
fi
exec "$@"
