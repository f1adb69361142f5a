# shellcheck shell=bash
# Host names. They always resolve on the hosts and in a lab apart. Elsewhere a mount covers /etc/hosts until `down`.

# What a member advertises, and what the bot's configuration calls its host.
advertised_host() { if [[ ${choice[dns]} == yes ]]; then name_of "$1"; else address_of "$1"; fi; }
configured_host() { if [[ ${choice[dns]} == no ]]; then address_of "$1"; else name_of "$1"; fi; }

names_resolve() {
  local host
  for host in $(all_hosts); do
    [[ $(resolved "$host") == "$(address_of "$host")" ]] || return 1
  done
}

resolved() { getent ahostsv4 "$(name_of "$1")" | awk 'NR == 1 { print $1 }' || true; } # HOST

refuse_if_names_are_taken() {
  [[ ${choice[dns]} != no ]] || return 0
  local host address
  for host in $(all_hosts); do
    address=$(resolved "$host")
    [[ -z $address || $address == "$(address_of "$host")" ]] \
      || refuse "$(name_of "$host") means $address on this machine. Give the lab its own names: deploy/lab apart NAME deploy/lab up $(choices_in_words)"
  done
}

# The file under the mount is never written, so a crash of the machine leaves nothing behind.
publish_names() {
  [[ ${choice[dns]} != no ]] && ! names_resolve || return 0
  { cat /etc/hosts; echo; names_of_all_hosts; } | install --mode=644 /dev/stdin "$state/hosts"
  mount --bind -o ro "$state/hosts" /etc/hosts
}

withdraw_names() {
  local file
  for file in hosts resolv.conf; do [[ ! /etc/$file -ef $state/$file ]] || umount --lazy "/etc/$file"; done
}
