# Before look.sh and examine.sh. Prints the arguments of journalctl that select a unit's entries, as words without blanks.
# journald looks up the unit of a process only when it handles a line. If the process has ended by then, the entry has
# no unit, and --unit misses the very line with which etcd gave up (https://github.com/systemd/systemd/issues/2913).
unit_entries() { # UNIT
  strays=$(stray_entries "$1" 2>/dev/null)
  [ -n "$strays" ] || { printf '%s\n' "--unit=$1"; return 0; }
  # --unit cannot be one of several alternatives, so this spells out what it stands for.
  printf '%s\n' "_SYSTEMD_UNIT=$1 + _PID=1 UNIT=$1 + _SYSTEMD_CGROUP=/init.scope UNIT=$1 + _UID=0 OBJECT_SYSTEMD_UNIT=$1" \
    "+ _UID=0 MESSAGE_ID=fc2e22bc6ee647b6b90729ab34a250b1 COREDUMP_UNIT=$1" "$strays"
}

# Matches for the entries without a unit that its last main process wrote, if that has ended. Another process may have
# had the same id, so an entry must have arrived between the start and one minute after the end. Only journald sets
# the fields that begin with an underscore.
stray_entries() { # UNIT
  main=$(TZ=UTC timeout -k 0.2 0.5 systemctl show --property=ExecMainPID,ExecMainStartTimestamp,ExecMainExitTimestamp -- "$1")
  main_pid=$(printf '%s\n' "$main" | sed -n 's/^ExecMainPID=\([1-9][0-9]*\)$/\1/p')
  # shellcheck disable=SC2046  # two numbers
  set -- $(printf '%s\n' "$main" | sed -n 's/^ExecMain[A-Za-z]*Timestamp=\(.* UTC\)$/\1/p' | date -f - +%s | sort -n)
  [ -n "$main_pid" ] && [ $# = 2 ] || return 0
  timeout -k 0.2 0.5 journalctl --quiet --no-pager --boot --lines=200 --output=export \
    --output-fields=_SYSTEMD_UNIT,_STREAM_ID,_SOURCE_REALTIME_TIMESTAMP "_PID=$main_pid" |
    awk -F= -v pid="$main_pid" -v from="$1" -v until="$(($2 + 60))" '
      $1 == "__REALTIME_TIMESTAMP" { at = $2 / 1000000 }
      $1 == "_SYSTEMD_UNIT" { owned = 1 }
      /^(_STREAM_ID|_SOURCE_REALTIME_TIMESTAMP)=[0-9a-f]+$/ { mark = $0 }
      $0 == "" {
        if (!owned && mark != "" && at >= from && at <= until && !seen[mark]++) print "+ _PID=" pid " " mark
        owned = 0; mark = ""
      }'
}
