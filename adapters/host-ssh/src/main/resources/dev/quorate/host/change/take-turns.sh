# take-turns.sh: stands after on-data.sh. An earlier command whose connection broke may still be at work. Each keeps
# what it works on open as descriptor 9. In a pod that alone is the lock, because not every BusyBox has flock.
find_others() { # PATH: sets `others` to their process ids. It starts no process, which would inherit the descriptor.
  others=
  for process in /proc/[0-9]*; do
    # shellcheck disable=SC3013  # dash and BusyBox have -ef
    if [ "$process" != /proc/$$ ] && [ "$process/fd/9" -ef "$1" ]; then others="$others ${process#/proc/}"; fi
  done
}

await_turn() { # DIRECTORY
  exec 9< "$1"
  in_pod || { flock 9 || no "$1 could not be locked"; return; }
  while find_others "$1" && [ -n "$others" ]; do
    exec 9<&-
    sleep "0.1$(($$ % 10))"
    exec 9< "$1"
  done
}

# Deletes what unfinished transfers have left. In a pod no timeout ends one that waits, and it would keep its space.
discard_parts() { # DIRECTORY NAME
  for left in "$1/.$2."*part*; do
    [ -f "$left" ] || continue
    in_pod || { as_owner flock -n "$left" rm -f -- "$left"; continue; }
    find_others "$left"
    for other in $others; do kill -KILL "$other" 2> /dev/null; done
    rm -f -- "$left" || return
  done
}

# The snapshot goes last, so its absence shows that all is gone. A name with a slash is a database that was set aside.
discard_restore() { # DIRECTORY SNAPSHOT TOKEN
  rm -rf -- "$1/.restored-$3" || return
  case $2 in */*) ;; *) discard_parts "$1" "$2" && rm -f -- "$1/$2" ;; esac
}

