# shellcheck shell=bash
# One host: its own disk on top of the shared base image, an identity, and nspawn to boot it.

# The image is sparse. It has space for several set-aside data directories, whose preallocated logs take 128 MB each.
host_disk=1G

name_of() { echo "node$1"; }
machine_of() { echo "lab-node$1"; }
address_of() { echo "$subnet.$1"; }
directory_of() { echo "$state/node$1"; }
root_of() { echo "$state/node$1/root"; }

all_hosts() { seq 1 "${choice[hosts]}"; }

host_number() { # 10.0.1.K, nodeK or K
  local number=${1#"$subnet."}
  number=${number#node}
  [[ $number =~ ^[1-9]$ ]] && ((number <= choice[hosts])) \
    || refuse "There is no host '$1'; the lab has $(name_of 1) to $(name_of "${choice[hosts]}")."
  echo "$number"
}

# A member goes by its host, unless the flavor puts it into a pod that can move.
label_of_member() { name_of "$1"; }
address_of_member() { address_of "$1"; }
member_number() { host_number "$1"; }

make_host() { # HOST TOKEN
  make_disk "$1"
  [[ -z ${choice[disk]} ]] || make_data_disk "$1"
  copy_rootfs "$parts/rootfs" "$(root_of "$1")"
  write_identity "$1"
  install_flavor "$1" "$2"
  [[ ${choice[old-systemd]} == no ]] || install_old_busctl "$(root_of "$1")"
  [[ ${choice[bot-on]} != "$1" ]] || install_directory_of_bot "$(root_of "$1")"
}

install_old_busctl() { # ROOT
  install -D "$1/usr/bin/busctl" "$1/usr/lib/lab/busctl"
  install "$parts/old-busctl" "$1/usr/bin/busctl"
}

# What RuntimeDirectory= in the bot's unit makes at each boot.
install_directory_of_bot() { # ROOT
  chroot "$1" useradd --system quorate
  echo 'd /run/quorate 0750 quorate quorate' >"$1/usr/lib/tmpfiles.d/quorate.conf"
}

# The disk holds everything that the host writes. So a full disk affects no other host, and /var/lib/etcd2 is a plain
# directory that can be renamed.
make_disk() {
  local directory
  directory=$(directory_of "$1")
  mkdir -p "$directory/disk" "$directory/root"
  truncate --size "$host_disk" "$directory/disk.img"
  ! has_containers || truncate --size +1G "$directory/disk.img"
  # No blocks are reserved for root. An overlay always writes as root, so etcd could use that reserve.
  mkfs.ext4 -q -m 0 -L "$(name_of "$1")" -E lazy_itable_init=1,lazy_journal_init=1,nodiscard "$directory/disk.img"
  mount -o loop "$directory/disk.img" "$directory/disk"
  mkdir -p "$directory/disk/upper" "$directory/disk/work"
  mount -t overlay -o "lowerdir=$(lower_layers),upperdir=$directory/disk/upper,workdir=$directory/disk/work" \
    "$(machine_of "$1")" "$directory/root"
}

# Mounts a second disk at the data directory, as is common on virtual machines.
make_data_disk() { # HOST
  local directory
  directory=$(directory_of "$1")
  truncate --size "${choice[disk]}" "$directory/data.img"
  mkfs.ext4 -q -m 0 -L "$(name_of "$1")-data" -E lazy_itable_init=1,lazy_journal_init=1,nodiscard "$directory/data.img"
  mkdir -p "$directory/root$etcd_data"
  mount -o loop "$directory/data.img" "$directory/root$etcd_data"
  # Without direct I/O, the machine would cache each database page twice.
  losetup --direct-io=on "$(findmnt --noheadings --output SOURCE "$directory/root$etcd_data")" 2>/dev/null || true
  rmdir "$directory/root$etcd_data/lost+found"
  chroot "$directory/root" chown etcd: "$etcd_data"
}

# An etcd other than the suite's is a layer on top of the base image, shared by all hosts.
lower_layers() {
  [[ -z ${choice[etcd]} ]] || printf '%s:' "$state/etcd"
  ! has_containers || printf '%s:' "$(engine_layer)"
  base_image
}

etcd_programs() { "$here/tools/etcd-binary" etcd "${choice[etcd]}"; }

make_etcd_layer() {
  local programs
  [[ -n ${choice[etcd]} ]] || return 0
  programs=$(dirname "$(etcd_programs)")
  install -d "$state/etcd/usr/bin"
  install "$programs"/etcd* "$state/etcd/usr/bin/"
  ! has_containers || make_images "$state/etcd"
}

# Generated for all hosts before the first host is made, because a static list names them all.
draw_machine_ids() {
  local host
  for host in $(all_hosts); do
    mkdir -p "$(directory_of "$host")"
    printf "%s\n" "$(random_hex 16)" >"$(directory_of "$host")/machine-id"
  done
}

machine_id_of() { cat "$(directory_of "$1")/machine-id"; }

copy_rootfs() { # FROM TO
  local file mode
  [[ -d $1 ]] || return 0
  (cd "$1" && find . -type f -print0) | while IFS= read -r -d '' file; do
    mode=644
    [[ ! -x $1/$file ]] || mode=755
    install -D --mode="$mode" "$1/$file" "$2/$file"
  done
}

write_identity() {
  local root
  root=$(root_of "$1")
  machine_id_of "$1" >"$root/etc/machine-id"
  name_of "$1" >"$root/etc/hostname"
  echo "LAB_ADDRESS=$(address_of "$1")/24" >"$root/etc/lab-address"
  systemctl --quiet --root="$root" enable lab-address.service
  names_of_all_hosts >"$root/etc/hosts"
  ssh-keygen -q -t ed25519 -N '' -C "$(name_of "$1")" -f "$root/etc/ssh/ssh_host_ed25519_key"
  install -d --mode=700 --owner=1000 --group=1000 "$root/home/core/.ssh"
  install --mode=600 --owner=1000 --group=1000 "$state/id_ed25519.pub" "$root/home/core/.ssh/authorized_keys"
}

names_of_all_hosts() {
  local host
  echo "127.0.0.1 localhost"
  for host in $(all_hosts); do echo "$(address_of "$host") $(name_of "$host")"; done
}

power_on() { # HOST
  local more
  mapfile -t more < <(engine_options "$1")
  SYSTEMD_NSPAWN_UNIFIED_HIERARCHY=1 launch "node$1" "$(directory_of "$1")/console.log" \
    "$parts/boot-and-reboot" "$(port_of "$1")" systemd-nspawn --quiet --directory="$(root_of "$1")" --boot --register=no --keep-unit --machine="$(machine_of "$1")" \
    --hostname="$(name_of "$1")" --network-bridge="$bridge" --resolv-conf=off --timezone=off --link-journal=no --console=pipe "${more[@]}"
}

# Simulates a power cut: no unit is stopped.
power_off() {
  kill_cgroup "node$1"
  remove_port "$1"
}

has_power() { has_processes "node$1"; }

# A host keeps running if only its nspawn is killed, but nothing would then boot it again after a reboot.
is_orphaned() { leader_of "$1" >/dev/null && has_no_processes "node$1/supervisor"; }

remove_host() { # HOST
  local directory
  directory=$(directory_of "$1")
  remove_what_nspawn_left "$1"
  unmount_below "$directory"
  rm -rf --one-file-system "$directory"
}

# nspawn cleans up after itself, unless it is killed.
remove_what_nspawn_left() { # HOST
  local run=/run/systemd/nspawn device inode
  rm -rf --one-file-system "$run/propagate/$(machine_of "$1")" "$run/unix-export/$(machine_of "$1")"
  if read -r device inode < <(stat --format '%d %i' "$(root_of "$1")" 2>/dev/null); then
    rm -f "$(printf '%s/locks/inode-%d:%d' "$run" "$device" "$inode")"
  fi
}

# Prints the machine's PID for the host's init: the process that has PID 1 in the namespace below ours.
leader_of() { # HOST
  local pid
  for pid in $(pids_in "$(cgroup_of "node$1")"); do
    if grep -q '^NSpid:[[:space:]]\+[0-9]\+[[:space:]]\+1$' "/proc/$pid/status" 2>/dev/null; then
      echo "$pid"
      return
    fi
  done
  return 1
}

in_host() { # HOST COMMAND...
  local leader host=$1 seconds=$wait_seconds
  shift
  leader=$(leader_of "$host") || return 1
  # The systemd of a frozen host never answers.
  ! is_frozen "node$host" || seconds=20
  timeout "$seconds" nsenter --target "$leader" --mount --uts --ipc --net --pid --cgroup \
    -- env -i PATH=/usr/sbin:/usr/bin:/sbin:/bin LC_ALL=C "$@" </dev/null
}

etcd_is_healthy() {
  curl_as_bot "$(scheme)://$(address_of_member "$1"):2379/health" 2>/dev/null | grep '"health": *"true"' >/dev/null
}

# A proxy reports healthy whenever some member is healthy, but it has no peers.
listens_for_peers() { timeout 1 bash -c ': </dev/tcp/"$0"/2380' "$(address_of_member "$1")" 2>/dev/null; }

is_voting() { etcd_is_healthy "$1" && listens_for_peers "$1"; }

is_proxying() { etcd_is_healthy "$1" && ! listens_for_peers "$1"; }

# A host stays a spare until someone starts its etcd.
is_idle_spare() { # HOST
  is_spare "$1" && has_no_data "$1" && etcd_is_not_running "$1" \
    && [[ $(in_host "$1" systemctl show "$etcd_unit" -p ActiveState --value 2>/dev/null) =~ ^(in)?active$ ]]
}

# For a host that may not answer at all.
login_probe_seconds=2

log_in() { # HOST CONNECT-SECONDS [COMMAND...]
  local host=$1 seconds=$2
  shift 2
  # Only the ed25519 keys are pinned, and ssh would prefer a certificate of any other type.
  ssh -F /dev/null -b "$(own_address)" -i "$state/id_ed25519" -o IdentitiesOnly=yes -o UserKnownHostsFile="$state/known_hosts" \
    -o HostKeyAlgorithms=ssh-ed25519 \
    -o StrictHostKeyChecking=yes -o BatchMode=yes -o ConnectTimeout="$seconds" -o LogLevel=ERROR "core@$(address_of "$host")" "$@"
}

takes_logins() { log_in "$1" "$login_probe_seconds" true </dev/null >/dev/null 2>&1; }
