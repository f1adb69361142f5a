# shellcheck shell=bash disable=SC2034  # the script reads `advice` and `booted`
# Causes in the member list. Each takes a new lab, because `heal` does not undo it.

unstarted_id() { lab etcdctl 1 member list | awk -F', ' '$2 == "unstarted" { print $1 }'; }

# The id of a member that never started is known only after the fault. `advice` is that of the case being played.
advise_its_removal() { advice="remove member $(unstarted_id)"; }

# The lab calls a cluster with a wrong member list healthy, and would use it for the next case.
spoil_lab() { booted=''; }

on_lab 3 --flavor etcd
fault wrong-peer-url peer-url-wrong advice='fix peer url of 10.0.1.2' before=spoil_lab
fault old-address address-changed advice='fix peer url of 10.0.1.2' before=spoil_lab
fault own-cluster cluster-of-its-own advice='replace member 10.0.1.2' before=spoil_lab
fault add-at-client-port member-never-started before=spoil_lab after=advise_its_removal
fault add-absent-voter member-never-started before=spoil_lab after=advise_its_removal
fault add-absent-learner learner-not-in-sync before=spoil_lab after=advise_its_removal
fault uninstall member-left-over advice='remove member 10.0.1.2' before=spoil_lab

on_lab 1 --flavor etcd
fault add-absent-voter add-cost-the-quorum host=1 advice='recover cluster from 10.0.1.1' before=spoil_lab

on_lab 3 --flavor kubeadm --tls
fault uninstall member-left-over advice='remove member 10.0.1.2' before=spoil_lab
