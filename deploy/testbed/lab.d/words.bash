# shellcheck shell=bash
# The lab's helpers for output, waiting and locking.

say() { printf '%s\n' "$*"; }

refuse() {
  printf 'lab: %s\n' "$*" >&2
  exit 2
}

fail() {
  printf 'lab: %s\n' "$*" >&2
  exit 1
}

now_ms() { echo $((${EPOCHREALTIME/[.,]/} / 1000)); }

since() { # START-MS: the elapsed seconds, with one decimal
  local ms=$(($(now_ms) - $1))
  printf '%d.%d s' $((ms / 1000)) $((ms % 1000 / 100))
}

await() { await_at_most "$wait_seconds" "$@"; } # COMMAND...: for what must happen

# For what may never happen.
await_at_most() { # SECONDS COMMAND...: succeeds once the command does, fails at the deadline
  local deadline=$(($(now_ms) + $1 * 1000))
  shift
  until "$@"; do
    (($(now_ms) < deadline)) || return 1
    sleep 0.1
  done
}

settle_paths() {
  state=$(realpath -m "${QUORATE_LAB_STATE:-/var/lib/quorate-lab}")
  cache=$(realpath -m "${QUORATE_LAB_CACHE:-/var/cache/quorate-lab}")
  # These characters are separators in the overlay's mount options.
  [[ $state$cache != *[:,\\\ ]* ]] || refuse "QUORATE_LAB_STATE and QUORATE_LAB_CACHE may hold no colon, comma, backslash or blank."
}

# The bridge and the addresses exist once per machine, so there is one lock, regardless of QUORATE_LAB_STATE.
lock_file=/run/lock/quorate-lab

lock() {
  mkdir -p /run/lock
  while true; do
    exec {lock_fd}>"$lock_file"
    flock --nonblock "$lock_fd" || { say "another lab command is running, waiting for it"; flock "$lock_fd"; }
    # `down` deletes the file while others wait for it, and a lock on a deleted file excludes nobody.
    [[ $lock_file -ef /proc/self/fd/$lock_fd ]] && return
    exec {lock_fd}>&-
  done
}

unlock_for_good() { rm -f "$lock_file"; }
