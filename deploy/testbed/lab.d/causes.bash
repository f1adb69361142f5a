# shellcheck shell=bash disable=SC2016  # the host expands the scripts
# Faults on a host or in its data that keep etcd from starting. Each leaves on the host a script that undoes it.

undo_scripts=/var/lib/lab-faults

# What both scripts of a fault may use, besides $unit, $data, $wal and $kept, a directory for the originals.
host_words='set -e
drop_in=/etc/systemd/system/$unit.d/50-lab-fault.conf manifest=/etc/kubernetes/manifests/etcd.yaml
set_unit() { mkdir -p "${drop_in%/*}"; printf "%s\n" "$@" >"$drop_in"; systemctl daemon-reload; }
stop() {
  systemctl stop "$unit"
  [ "$unit" != kubelet.service ] || { pkill -KILL -x etcd || true; while pgrep -x etcd >/dev/null; do sleep 0.1; done; }
}
start() { systemctl reset-failed "$unit" 2>/dev/null || true; systemctl start --no-block "$unit"; }
without_journald() {
  journald=$(systemctl show --property=MainPID --value systemd-journald)
  kill -STOP "$journald"; timeout 20 "$@" 2>/dev/null || true; kill -CONT "$journald"; journalctl --sync
}
garble() { head -c "$3" /dev/zero | tr "\0" "\252" | dd of="$1" oflag=seek_bytes seek="$2" conv=notrunc status=none; }
'

as_root_on() { # HOST SCRIPT
  in_host "$1" env unit="$etcd_unit" data="$etcd_data" wal="${etcd_log:-$etcd_data/member/wal}" kept="$undo_scripts.kept" sh -c "$host_words$2"
}

cause() { # HOST FAULT WORDS SCRIPT [UNDO]
  local root
  root=$(root_of "$1")
  [[ -z $(causes_on "$1") ]] || fail "$(name_of "$1") has the fault $(causes_on "$1") already; deploy/lab heal $(name_of "$1") undoes it"
  mkdir -p "$root$undo_scripts" "$root$undo_scripts.kept"
  echo "${5:-}" >"$root$undo_scripts/$2"
  as_root_on "$1" "$4" || fail "$2 did not work on $(name_of "$1")"
  say "$(name_of "$1"): $3"
}

causes_on() { ls "$(root_of "$1")$undo_scripts" 2>/dev/null || true; } # HOST

end_causes() { # HOST
  local fault
  for fault in $(causes_on "$1"); do
    as_root_on "$1" "$(<"$(root_of "$1")$undo_scripts/$fault")"'
      rm -rf "$drop_in" "$kept"; systemctl daemon-reload; systemctl reset-failed "$unit" 2>/dev/null || true
      [ "$(systemctl is-active "$unit")" = active ] || systemctl stop "$unit"' || fail "$fault cannot be undone on $(name_of "$1")"
    rm "$(root_of "$1")$undo_scripts/$fault"
    say "$(name_of "$1"): $fault is undone"
  done
}

needs_plain_unit() { ! has_containers || fail "This fault needs a flavor without containers."; }

needs_kubeadm() { [[ ${choice[flavor]} == kubeadm ]] || fail "This fault needs the flavor kubeadm."; }

has_cause_file() { [[ $1 =~ ^[a-z0-9-]+$ && -f $cause_files/$1.bash ]]; } # FAULT

list_cause_files() { basename --suffix=.bash "$cause_files"/*.bash | xargs; }

# The rest of such a file is for deploy/testbed/diagnoses. It is read in a subshell, so that its names replace none of the lab's.
break_as_file_says() { # HOST FAULT
  local about fault undo
  eval "$(
    about=$2 fault='' undo=''
    # shellcheck source=/dev/null
    source "$cause_files/$2.bash"
    declare -p about fault undo
  )"
  [[ -n $fault ]] || refuse "$cause_files/$2.bash sets no \`fault\`."
  [[ $fault != *set_unit* ]] || needs_plain_unit
  cause "$1" "$2" "$about" "$fault" "$undo"
}

# The lab has no memory controller, so a limit of the unit stands in for a small host.
break_by_out_of_memory() {
  needs_plain_unit
  cause "$1" out-of-memory "the unit allows etcd too little memory to start" 'stop; set_unit [Service] LimitDATA=60M; start' stop
}

break_by_kill_repeatedly() {
  needs_plain_unit
  cause "$1" kill-repeatedly "etcd was killed four times, and serves again" 'set_unit [Service] Restart=always RestartSec=1; sleep 1
    for count in 1 2 3 4; do
      pkill -KILL -x etcd
      until [ "$(systemctl show --property=NRestarts --value "$unit")" -ge "$count" ] && systemctl -q is-active "$unit"; do sleep 0.2; done
      sleep 1
    done'
}

break_by_duplicate_flag() {
  needs_plain_unit
  cause "$1" duplicate-flag "a flag and a variable both set the snapshot count" \
    'stop; set_unit [Service] Environment=ETCD_SNAPSHOT_COUNT=5 ExecStart= "ExecStart=/usr/bin/etcd --snapshot-count=5"; start'
}

break_by_start_timeout() {
  needs_plain_unit
  cause "$1" start-timeout "a start takes longer than systemd waits" \
    'stop; set_unit [Service] "ExecStartPre=/bin/sleep 60" TimeoutStartSec=1 Restart=always; start'
}

break_by_force_new_cluster() {
  needs_plain_unit
  cause "$1" force-new-cluster "force-new-cluster is set for etcd's next start" 'set_unit [Service] Environment=ETCD_FORCE_NEW_CLUSTER=true'
}

break_by_break_manifest() {
  needs_kubeadm
  cause "$1" break-manifest "etcd's manifest is no YAML any more" \
    'cp "$manifest" "$kept/"; stop; sed -i "s/^  containers:/ containers: [/" "$manifest"; start' \
    'stop; cp "$kept/etcd.yaml" "$manifest"'
}

break_by_break_kubelet() {
  needs_kubeadm
  cause "$1" break-kubelet "kubelet cannot read its configuration" \
    'stop; mv /var/lib/kubelet/config.yaml "$kept/"; start' \
    'mv "$kept/config.yaml" /var/lib/kubelet/'
}

# The first two pages only say where the others are.
break_by_damage_database() {
  cause "$1" damage-database "the pages of the database are overwritten" \
    'stop; db=$data/member/snap/db; cp -a "$db" "$kept/"; garble "$db" 8192 $(($(stat -c %s "$db") - 8192)); start' \
    'stop; cp "$kept/db" "$data/member/snap/db"'
}

break_by_damage_wal() {
  cause "$1" damage-wal "some entries of the write-ahead log are overwritten" \
    'stop; set -- "$wal"/*.wal; head -c 4096 "$1" >"$kept/head"; garble "$1" 400 100; start' \
    'stop; set -- "$wal"/*.wal; dd if="$kept/head" of="$1" conv=notrunc status=none'
}

# Until it has taken a snapshot of its log, etcd simply builds the database again.
break_by_lose_database() {
  needs_plain_unit
  as_root_on "$1" 'set_unit [Service] Environment=ETCD_SNAPSHOT_COUNT=2; systemctl restart "$unit"'
  await has_taken_snapshot "$1" || fail "etcd on $(name_of "$1") takes no snapshot"
  cause "$1" lose-database "member/snap/db is gone" \
    'stop; mv "$data/member/snap/db" "$kept/"; start' \
    'stop; mv "$kept/db" "$data/member/snap/"'
}

has_taken_snapshot() { # HOST
  (put_key lab/filler x) >/dev/null 2>&1
  compgen -G "$(data_of "$1")/member/snap/*.snap" >/dev/null
}

# An etcd that waits for a second founder leaves the data of a cluster that never had a quorum.
break_by_foreign_data() {
  needs_plain_unit
  cause "$1" foreign-data "the data is of another cluster now" \
    'stop; mv "$data/member" "$kept/"
     etcd --name a --data-dir "$data" --initial-advertise-peer-urls http://127.0.0.1:2380 \
       --initial-cluster a=http://127.0.0.1:2380,b=http://127.0.0.1:2390 2>"$kept/log" &
     until grep -q "starting a new election" "$kept/log"; do sleep 0.1; done; kill -KILL $!
     chown -R --reference="$data" "$data/member"; start' \
    'stop; rm -r "$data/member"; mv "$kept/member" "$data/"'
}

break_by_remove_member() {
  local id
  id=$(etcdctl_in_host "$1" member list | awk -F', ' -v url="//$(advertised_host "$1"):" 'index($4, url) { print $1 }')
  # etcd refuses that in the first seconds after a member has connected.
  await etcdctl_in_host "$(($1 % choice[hosts] + 1))" member remove "$id" >/dev/null 2>&1 || fail "etcd does not remove $(name_of "$1")"
  as_root_on "$1" 'stop; start'
  say "removed the member on $(name_of "$1") from the cluster, and started etcd there again with its data"
}
