# Before look.sh. Describes a unit and those that its stop reaches, one level at a time, and 64 of them at most.
dependents() { # UNIT
  level=$1 shown=
  while [ -n "$level" ]; do
    # shellcheck disable=SC2086  # names without blanks or patterns
    shown=$shown$(systemctl show --property=Id,ActiveState,Job,Type,TriggeredBy,UnitFileState \
      --property=RequiredBy,RequisiteOf,BoundBy,ConsistsOf,PropagatesStopTo -- $level && printf '\n-') || break
    shown=${shown%-}
    # systemctl quotes a name that has a backslash.
    level=$(printf '%s\n' "$shown" | sed 's/"//g; s/\\\\/\\/g' | awk -F '[= ]' '
      $1 == "Id" { known[$2] = 1; count++ }
      $1 ~ /^(RequiredBy|RequisiteOf|BoundBy|ConsistsOf|PropagatesStopTo)$/ { for (i = 2; i <= NF; i++) named[$i] = 1 }
      END { for (name in named) if (name != "" && !(name in known) && count++ <= 64) print name }')
  done
  printf '%s\n' "$shown"
}
