# shellcheck shell=bash disable=SC2016,SC2034
about='etcd serves, but cannot connect to the peer port of 10.0.1.3'
fault='ip rule add to 10.0.1.3 ipproto tcp dport 2380 prohibit; stop; start'
undo='ip rule del to 10.0.1.3 ipproto tcp dport 2380 prohibit'
finding='peer-port-blocked|peer-unreachable'
by_hand='10\.0\.1\.3:2380'
