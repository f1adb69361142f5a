# shellcheck shell=bash disable=SC2034  # story.bash reads `wait_seconds`
# Puts a delay between this machine and the lab's hosts, but none among the hosts. It needs no netem in the kernel.

need_wirefilter() {
  command -v vde_switch >/dev/null || install_missing vde-switch vde2 || stop 2 "vde_switch is needed: install vde2."
  command -v wirefilter >/dev/null || install_missing vde-wirefilter || stop 2 "wirefilter is needed: install vde2."
}

# Moves this machine's addresses from the lab's bridge to a tap device, whose frames pass wirefilter. Both taps vanish
# with the story's jobs.
add_latency() { # MILLISECONDS of a round trip
  local wait_seconds=20 bridge=quorate0 near=quorate-near far=quorate-far address
  # Both programs end with their stdin.
  mkfifo "${work:?}/idle"
  vde_switch --hub --tap "$near" --sock "$work/switch" <>"$work/idle" >"$work/switch.log" 2>&1 &
  await test -S "$work/switch/ctl"
  wirefilter -v "$work/switch:tap://$far" -d "$(($1 / 2))" <>"$work/idle" >"$work/wirefilter.log" 2>&1 &
  await quietly ip link set "$far" master "$bridge" up
  # The hosts remember the bridge's hardware address.
  ip link set "$near" address "$(<"/sys/class/net/$bridge/address")" up
  ip link set "$bridge" address 02:00:0a:00:01:fc arp off
  for address in $(ip -j -4 address show "$bridge" | jq -r '.[].addr_info[] | "\(.local)/\(.prefixlen)"'); do
    ip address add "$address" dev "$near"
  done
  ip -4 address flush dev "$bridge"
}

round_trip_milliseconds() { # HOST
  for _ in 1 2 3; do curl -so /dev/null -w '%{time_connect}\n' "http://$1:2379/version"; done | awk '{ print int($1 * 1000) }' | median
}
