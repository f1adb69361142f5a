#!/bin/sh
# Fails without a quorum.
exec etcdctl --endpoints="${ETCD_ADVERTISE_CLIENT_URLS%%,*}" endpoint health
