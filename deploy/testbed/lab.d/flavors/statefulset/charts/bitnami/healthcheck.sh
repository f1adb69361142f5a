#!/bin/sh
# Fails without a quorum.
[ -z "$ETCD_CERT_FILE" ] || set -- --cert="$ETCD_CERT_FILE" --key="$ETCD_KEY_FILE" --cacert="$ETCD_TRUSTED_CA_FILE"
exec etcdctl "$@" --endpoints="${ETCD_ADVERTISE_CLIENT_URLS%%,*}" endpoint health
