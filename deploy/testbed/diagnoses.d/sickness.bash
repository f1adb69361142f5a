# shellcheck shell=bash
# Members that are up but sick, certificates, and the bot's own faults.

on_lab 3 --flavor patroni --suite trixie --tls --auth
fault expire-certificate certificate-expired
fault misname-certificate certificate-wrong-names
fault foreign-certificate certificate-wrong-authority
fault server-only-certificate certificate-lacks-usage
fault expire-bot-certificate bot-certificate-expired
fault foreign-bot-certificate bot-certificate-refused
fault hide bot-blocked-from-client-port
fault wrong-bot-password bot-login-refused after=forget_tokens

# A log keeps its lines after the fault is over, so the faults that are found by it come last.
on_lab 3 --flavor patroni --suite trixie --load
fault few-descriptors too-many-open-files
fault long-defrag defragmenting
fault slow-watcher watchers-slow
fault starve-cpu cpu-starved before=make_leader
fault lossy-link network-slow
fault slow-disk disk-slow

on_lab 3 --flavor patroni
fault fill-quota 'quota-exceeded never-compacted'
fault leak-leases leases-leak after=leak_on
fault huge-reads huge-reads
fault flap-leader '(.* )?leader-flapping'

# Only a leader sends heartbeats.
make_leader() { # HOST
  local id host
  id=$(lab etcdctl "$1" endpoint status | cut -d, -f2)
  for host in 1 2 3; do ! lab etcdctl "$host" move-leader "${id# }" || return 0; done
  return 1
}

# The bot needs its password only when its token is gone, and a member forgets its tokens when it restarts.
forget_tokens() { lab ssh "$1" sudo systemctl restart etcd; } # HOST

# Many leases are a note; they matter while their number grows.
leak_on() { # HOST
  { for _ in {1..30}; do lab etcdctl "$1" lease grant 3600 && sleep 1 || break; done; } >/dev/null 2>&1 &
}
