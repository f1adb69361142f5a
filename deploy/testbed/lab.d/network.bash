# shellcheck shell=bash
# The lab's bridge, with the addresses of the bot and of other clients on it. There is no outside route and no NAT.

bridge_exists() { [[ -d /sys/class/net/$bridge ]]; }

# The bridge's alias is the state directory. This keeps two labs with different state from sharing the addresses.
bridge_alias() { cat "/sys/class/net/$bridge/ifalias" 2>/dev/null || true; }

refuse_if_bridge_is_not_ours() {
  bridge_exists || return 0
  local other
  other=$(bridge_alias)
  [[ $other != "quorate lab $state" ]] || return 0
  [[ $other == "quorate lab "* ]] || refuse "An interface $bridge exists that no lab made; rename or remove it first."
  refuse "Another lab is here, with its state in ${other#quorate lab }; end it first: QUORATE_LAB_STATE=${other#quorate lab } deploy/lab down"
}

refuse_if_subnet_is_taken() {
  local route
  route=$({ ip -4 route show match "$subnet.0/24"; ip -4 route show root "$subnet.0/24"; } \
    | grep -v -e '^default ' -e " dev $bridge " | head -1 || true)
  [[ -z $route ]] || refuse "$subnet.0/24 is in use on this machine already: ${route% }"
}

make_bridge() {
  # With no forward delay, a new port forwards at once.
  # Without an address of its own, a bridge takes that of a port, and changes it when that host reboots.
  ip link add "$bridge" address 02:00:0a:00:01:fe type bridge forward_delay 0 stp_state 0
  ip link set "$bridge" alias "quorate lab $state"
  ip address add "$bot_address/24" dev "$bridge"
  ip address add "$client_address/24" dev "$bridge"
  ip link set "$bridge" up
}

remove_bridge() {
  ! bridge_exists || ip link del "$bridge"
}

# nspawn names the outer end of the veth pair after the container.
port_of() { echo "vb-$(machine_of "$1")"; }

# A dead host's veth pair lingers for a moment.
remove_port() { # HOST
  ip link del "$(port_of "$1")" 2>/dev/null || true
}

# The rules match the port by name, so a partition survives a reboot of the host.
cut_off() { # HOST
  local port
  port=$(port_of "$1")
  ! is_cut_off "$1" || return 0
  nft -f - <<RULES
table bridge quorate_lab {
  chain forward { type filter hook forward priority 0; }
  chain input { type filter hook input priority 0; }
  chain output { type filter hook output priority 0; }
}
add rule bridge quorate_lab forward iifname "$port" drop
add rule bridge quorate_lab forward oifname "$port" drop
add rule bridge quorate_lab input iifname "$port" drop
add rule bridge quorate_lab output oifname "$port" drop
RULES
}

partition_rules() { nft --handle list table bridge quorate_lab 2>/dev/null || true; }

is_cut_off() { partition_rules | grep "\"$(port_of "$1")\"" >/dev/null; }

reconnect() { # HOST
  local chain="" line
  while read -r line; do
    case $line in
      "chain "*) read -r _ chain _ <<<"$line" ;;
      *"\"$(port_of "$1")\""*) nft delete rule bridge quorate_lab "$chain" handle "${line##*handle }" ;;
    esac
  done < <(partition_rules)
  partition_rules | grep ' drop ' >/dev/null || remove_partitions
}

remove_partitions() {
  ! nft list table bridge quorate_lab >/dev/null 2>&1 || nft delete table bridge quorate_lab
}
