#!/bin/sh
# shellcheck source-path=SCRIPTDIR source=members.sh
. /opt/bitnami/scripts/etcd/members.sh

ask_others member remove "$(own_id)" >/tmp/answer && mv /tmp/answer /bitnami/etcd/member_removal.log
