# shellcheck shell=bash disable=SC2154,SC2034,SC2016  # a part of the script that PlanScript.java assembles
ssh() {
  local line; line=$(printf %q "${*:2}")
  command ssh -o ConnectTimeout=10 -o ServerAliveInterval=10 "$1" "\$([ \$(id -u) = 0 ] || echo sudo -n) timeout -k 5 $limit sh -c $line"
}
# etcdctl gets its login from its standard input, so that it is in no command line.
variables() { printf '%s\n' ETCDCTL_API=3 ${login:+"ETCDCTL_USER=$login"}; }
