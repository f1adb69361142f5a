# shellcheck shell=bash
# Each host has its own cgroup in the v2 tree. Its processes are frozen, killed and found by cgroup, never by name.
# A machine with the v1 layout also has the v2 tree, at another path, and the lab uses the v2 freezer there too.

cgroup_tree() {
  local tree
  tree=$(findmnt --noheadings --first-only --output TARGET --types cgroup2) && { echo "$tree"; return; }
  tree=/run/quorate-lab-cgroup
  mkdir -p "$tree"
  mount -t cgroup2 none "$tree" || fail "This kernel has no cgroup v2; the lab cannot boot hosts here."
  echo "$tree"
}

cgroup_of() { echo "$(cgroup_tree)/$cgroups/$1"; }

make_cgroup() { mkdir -p "$(cgroup_of "$1")"; }

has_processes() {
  local cgroup
  cgroup=$(cgroup_of "$1")
  [[ -d $cgroup ]] && grep -q '^populated 1' "$cgroup/cgroup.events"
}

has_no_processes() { ! has_processes "$1"; }

pids_in() { # CGROUP-DIRECTORY
  find "$1" -name cgroup.procs -exec cat {} + 2>/dev/null || true
}

kill_cgroup() { # NAME
  local cgroup
  cgroup=$(cgroup_of "$1")
  [[ -d $cgroup ]] || return 0
  if [[ -e $cgroup/cgroup.kill ]]; then
    echo 1 >"$cgroup/cgroup.kill"
  else
    # For kernels before 5.14. Repeats, because a process may fork between the listing and the kill.
    await kill_pids_of "$1" || true
  fi
  # The cgroup stays frozen after its processes die, and would freeze the next ones.
  thaw_cgroup "$1"
  await has_no_processes "$1" || fail "Processes in $cgroup do not die."
  # Linux 6.18 immediately kills a process that is cloned into a cgroup whose kill count differs from that of its
  # parent's cgroup. That hits the services of systemd 257 if a cgroup from the previous boot remains.
  find "$cgroup" -depth -type d -exec rmdir {} + 2>/dev/null || true
}

kill_pids_of() {
  local pid
  for pid in $(pids_in "$(cgroup_of "$1")"); do kill -KILL "$pid" 2>/dev/null || true; done
  has_no_processes "$1"
}

# Covers every tree, because nspawn mirrors each cgroup in systemd's v1 tree if there is one.
remove_cgroups() {
  local tree
  while read -r tree; do
    [[ ! -d $tree/$cgroups ]] || find "$tree/$cgroups" -depth -type d -exec rmdir {} +
  done < <(findmnt --raw --noheadings --output TARGET --types cgroup,cgroup2)
  if mountpoint -q /run/quorate-lab-cgroup; then umount /run/quorate-lab-cgroup; fi
  [[ ! -d /run/quorate-lab-cgroup ]] || rmdir /run/quorate-lab-cgroup
}

freeze_cgroup() {
  echo 1 >"$(cgroup_of "$1")/cgroup.freeze"
  await is_frozen "$1" || fail "$1 does not freeze."
}

thaw_cgroup() { echo 0 >"$(cgroup_of "$1")/cgroup.freeze"; }

is_frozen() { grep -q '^frozen 1' "$(cgroup_of "$1")/cgroup.events" 2>/dev/null; }

launch() { # NAME LOG COMMAND...: starts a daemon in the cgroup NAME, without our open files
  local name=$1 log=$2
  shift 2
  make_cgroup "$name"
  (
    # A reader of our output waits until the last process closes it, and the daemon must not inherit our lock.
    close_inherited
    echo "$BASHPID" >"$(cgroup_of "$name")/cgroup.procs"
    exec setsid "$@" </dev/null >>"$log" 2>&1
  ) </dev/null >>"$log" 2>&1 &
}

close_inherited() {
  local path fd
  for path in /proc/"$BASHPID"/fd/*; do
    fd=${path##*/}
    ((fd <= 2)) || eval "exec $fd>&-"
  done
}
