# shellcheck shell=bash
# Makes a cgroup with a share of one core, and prints its folder. The caller removes it.

cpu_group() { # PERCENT
  local percent=$1 group
  if [[ -e /sys/fs/cgroup/cpu/cpu.cfs_quota_us ]]; then
    group=$(mktemp -d /sys/fs/cgroup/cpu/quorate-slow.XXXXXX) || return
    echo $((percent * 1000)) >"$group/cpu.cfs_quota_us" || return
  elif grep -qsw cpu /sys/fs/cgroup/cgroup.subtree_control; then
    group=$(mktemp -d /sys/fs/cgroup/quorate-slow.XXXXXX) || return
    echo "$((percent * 1000)) 100000" >"$group/cpu.max" || return
  else
    stop 2 "this machine has no cgroup controller for the CPU."
  fi
  echo "$group"
}
