# shellcheck shell=bash
# For --bastion K: the hosts before K take SSH and etcd's clients only through host K, as behind a company's firewall.

has_bastion() { [[ -n ${choice[bastion]} ]]; }

is_behind_bastion() { has_bastion && (($1 < choice[bastion])); }

# A host from K on is no part of the cluster: K is the bastion, and a later one is a machine outside.
is_of_cluster() { ! has_bastion || is_behind_bastion "$1"; }

# The lab's own commands use the address of the other clients, which stays open.
close_direct_way() {
  local host outside=$bot_address
  for host in $(all_hosts); do
    ((host <= choice[bastion])) || outside+=", $(address_of "$host")"
  done
  for host in $(all_hosts); do
    ! is_behind_bastion "$host" || drop_packets direct "$host" "ip saddr { $outside } tcp dport { 22, 2379 }"
  done
}

# Prints the address from which the lab itself talks to its hosts.
own_address() { if has_bastion; then echo "$client_address"; else echo "$bot_address"; fi; }

ssh_keys_for_bastion() { ! has_bastion || echo ", jump: $(address_of "${choice[bastion]}"), tunnel: jump"; }
