# shellcheck shell=bash
# Faults in the member list. `heal` does not undo them: Quorate's plans do, or a new lab.

# An address that no host of the lab has.
absent_address() { echo "$subnet.99"; }

peer_url_at() { echo "$(scheme)://$1:${2:-2380}"; } # ADDRESS [PORT]

id_of_member() { # HOST
  etcdctl_on_healthy_host member list | awk -F', ' -v url="//$(advertised_host "$1"):" 'index($4, url) { print $1 }' | grep . \
    || fail "$(label_of_member "$1") is no member"
}

# etcd refuses a change until all members have been connected for five seconds.
change_members() { # ARGUMENT...
  await etcdctl_on_healthy_host member "$@" >/dev/null 2>&1 || fail "etcd refuses: member $*"
}

break_by_wrong_peer_url() {
  local id
  id=$(id_of_member "$1")
  change_members update "$id" "--peer-urls=$(peer_url_at "$(advertised_host "$1")" 2390)"
  say "the member list has $(name_of "$1") at port 2390 now, where nothing listens"
}

break_by_old_address() {
  local id
  id=$(id_of_member "$1")
  change_members update "$id" "--peer-urls=$(peer_url_at "$(absent_address)")"
  say "the member list has $(name_of "$1") at $(absent_address) now, as if its host had got a new address"
}

break_by_add_absent_voter() {
  await etcdctl_in_host "$1" member add absent "--peer-urls=$(peer_url_at "$(absent_address)")" >/dev/null 2>&1 || fail "etcd refuses the add"
  say "added a voter at $(absent_address), where no host is; it counts for the quorum"
}

break_by_add_absent_learner() {
  change_members add absent --learner "--peer-urls=$(peer_url_at "$(absent_address)")"
  say "added a learner at $(absent_address), where no host is"
}

break_by_add_at_client_port() {
  local id
  id=$(id_of_member "$1")
  break_by_wipe "$1" >/dev/null
  change_members remove "$id"
  change_members add "$(name_of "$1")" "--peer-urls=$(peer_url_at "$(advertised_host "$1")" 2379)"
  say "wiped $(name_of "$1"), removed its member, and added it again with the client port as its peer URL"
}

break_by_own_cluster() {
  local url tool=etcdctl
  ! has_containers || refuse "own-cluster needs a flavor whose etcd runs on the host itself"
  ! etcd_is_from 6 || tool=etcdutl
  url=$(peer_url_at "$(advertised_host "$1")")
  etcdctl_in_host "$1" snapshot save /var/tmp/alone.db >/dev/null 2>&1 || fail "no snapshot could be saved on $(name_of "$1")"
  kill_etcd "$1"
  # shellcheck disable=SC2016  # the host expands it
  in_host "$1" sh -ec 'rm -rf /var/tmp/alone "$2/member" ${4:+"$4"}
    ETCDCTL_API=3 "$1" snapshot restore /var/tmp/alone.db --data-dir /var/tmp/alone ${4:+--wal-dir "$4"} --name alone \
      --initial-cluster "alone=$3" --initial-advertise-peer-urls "$3"
    mv /var/tmp/alone/member "$2/"
    chown -R --reference="$2" "$2/member" ${4:+"$4"}' sh "$tool" "$etcd_data" "$url" "${etcd_log:-}" >/dev/null 2>&1 \
    || fail "the snapshot could not be restored on $(name_of "$1")"
  in_host "$1" systemctl start --no-block "$etcd_unit"
  await etcd_is_healthy "$1" || fail "etcd on $(name_of "$1") does not come up"
  say "restored a snapshot on $(name_of "$1") alone; it runs as a cluster of its own"
}

break_by_uninstall() {
  if [[ $etcd_unit == kubelet.service ]]; then
    in_host "$1" kubeadm reset --force >/dev/null 2>&1 || fail "kubeadm reset failed on $(name_of "$1")"
  else
    kill_etcd "$1"
    # shellcheck disable=SC2016  # the host expands it
    in_host "$1" sh -c 'rm -rf "$2/member" /etc/systemd/system/etcd*.service* /usr/lib/systemd/system/etcd*.service /etc/init.d/etcd
      systemctl daemon-reload; systemctl reset-failed "$1" 2>/dev/null; true' sh "$etcd_unit" "$etcd_data"
  fi
  say "took etcd and its data off $(name_of "$1"); its member is still in the list"
}
