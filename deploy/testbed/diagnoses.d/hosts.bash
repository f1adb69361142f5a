# shellcheck shell=bash
# Causes on a host or in a member's data.

# Debian's etcd 3.4 logs plain text and runs as a user of its own. Its unit stays down after an exit.
on_lab 3 --flavor etcd
fault duplicate-flag setting-given-twice
fault stop-etcd stopped advice='start member 10.0.1.2'
fault freeze-etcd process-frozen
fault force-new-cluster force-new-cluster-left
fault damage-database database-damaged advice='replace member 10.0.1.2' short
fault damage-wal wal-damaged advice='replace member 10.0.1.2'
fault lose-database database-missing advice='replace member 10.0.1.2'
fault foreign-data cluster-id-mismatch advice='replace member 10.0.1.2'
fault partition host-unreachable
fault disk-full 'disk-full|disk-almost-full'
fault wipe data-wiped advice='replace member 10.0.1.2' short

# etcd 3.6 logs JSON, and this unit restarts it for ever.
on_lab 3 --flavor kubespray --etcd 3.6.17 --load
no_fault 100
fault out-of-memory out-of-memory
fault start-timeout start-timeout
fault duplicate-flag setting-given-twice
fault damage-database database-damaged advice='replace member 10.0.1.2'
fault damage-wal wal-damaged advice='replace member 10.0.1.2'
fault lose-database database-missing advice='replace member 10.0.1.2'

on_lab 3 --flavor kubespray --etcd 3.6.17
fault close-peer-port peer-port-blocked 'by_hand=These members still serve'
fault kill-repeatedly stops-repeatedly before=spoil_lab
fault close-peer-port peer-port-blocked before=shorten_logs after=fall_behind
fault remove-member data-of-removed-member advice='add member node2 at 10.0.1.2'

on_lab 1 --flavor kubeadm --tls
fault break-manifest 'majority-unreachable manifest-broken' host=1
fault break-kubelet kubelet-down host=1
fault damage-database 'majority-lost database-damaged' host=1 before=save_snapshot

# A closed peer port harms a member only when it needs a snapshot from the leader.
shorten_logs() {
  local host
  for host in 1 2 3; do
    lab ssh "$host" 'printf "ETCD_SNAPSHOT_COUNT=20\nETCD_SNAPSHOT_CATCHUP_ENTRIES=10\n" | sudo tee -a /etc/etcd.env && sudo systemctl restart etcd' || return
  done
}

fall_behind() { # HOST
  lab break "$1" stop-etcd \
    && lab ssh 1 'for key in $(seq 70); do until etcdctl put "meanwhile/$key" x >/dev/null; do sleep 1; done; done' \
    && lab ssh "$1" sudo systemctl start --no-block etcd
}

# shellcheck disable=SC2034,SC2154  # the script reads `advice`, and sets `answer`
save_snapshot() {
  (run_plan 'save snapshot') && say_as alice snapshots && [[ $answer =~ [[:alnum:]-]+\.db ]] &&
    advice="restore cluster from ${BASH_REMATCH[0]}"
}
