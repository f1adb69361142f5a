# shellcheck shell=bash
# Runs several labs on one machine. Each has its own network and mount namespace, so all use the same bridge name and
# addresses, and none sees another.

# Each separate lab has its own /run/lock. These two files hold the lab's name, and the machine's network for downloads.
apart_name=/run/lock/quorate-lab-apart
way_out=/run/lock/quorate-lab-way-out

# Cgroups are the only names that all labs of a machine share.
settle_cgroups() {
  cgroups=quorate-lab
  [[ ! -e $apart_name ]] || cgroups=quorate-lab-apart/$(<"$apart_name")/lab
}

lab_apart() { # NAME COMMAND...
  [[ $1 =~ ^[a-z0-9][a-z0-9-]{0,30}$ ]] || refuse "deploy/lab apart takes a name of small letters, digits and dashes, not '$1'."
  [[ ! -e $apart_name ]] || refuse "This command runs in the lab apart '$(<"$apart_name")'; begin another one from outside."
  local name=$1
  shift
  cgroups=quorate-lab-apart/$name
  # Always derived from the name, because two labs must never share a directory.
  state+=-$name
  if [[ $* == end ]]; then
    end_apart "$name"
    return
  fi
  is_apart || begin_apart "$name"
  echo "$$" >"$(cgroup_of commands)/cgroup.procs"
  export QUORATE_LAB_STATE=$state
  exec nsenter --target "$(holder)" --mount --net --wd="$PWD" -- "$@"
}

# The process that keeps the namespaces alive while no command runs in them.
holder() { head -n 1 "$(cgroup_of holder)/cgroup.procs" 2>/dev/null | grep .; }

is_apart() { [[ -e /run/quorate-lab-apart/$name.ready ]] && holder >/dev/null; }

is_apart_or_ended() { is_apart || ! has_processes holder; }

begin_apart() { # NAME
  local log=/run/quorate-lab-apart/$1.log once
  mkdir -p /run/quorate-lab-apart
  exec {once}>>"$log"
  flock "$once"
  if ! is_apart; then
    rm -f "/run/quorate-lab-apart/$1.ready"
    make_cgroup commands
    launch holder "$log" unshare --mount --propagation private "$parts/stay-apart" "$1" "$apart_name" "$way_out"
    # Waits on only while the holder lives, so that a machine without namespaces is told soon.
    await_at_most 10 is_apart || await is_apart_or_ended || true
    is_apart || fail "This machine gives no lab a network of its own: $(tail -n 1 "$log")"
  fi
  exec {once}>&-
}

end_apart() { # NAME
  refuse_if_state_is_not_ours
  kill_cgroup .
  remove_cgroups
  rm -f "/run/quorate-lab-apart/$1".*
  # The lab's mounts disappeared with its processes.
  rm -rf --one-file-system "$state"
  rmdir /run/quorate-lab-apart "$(cgroup_tree)/quorate-lab-apart" 2>/dev/null || true
  say "the lab $1 has ended, with all that ran in it"
}

has_no_way_out() { [[ -e $way_out && ! $way_out -ef /proc/self/ns/net ]]; }

# The lab's own DNS does not exist out there.
with_way_out() { # COMMAND...
  # shellcheck disable=SC2016  # that shell expands it
  nsenter --net="$way_out" -- unshare --mount bash -ec '[[ ! /etc/resolv.conf -ef $0 ]] || umount /etc/resolv.conf; exec "$@"' "$state/resolv.conf" "$@"
}
