status=$?
# After an act, in the shell that runs both: tells how it ended, and goes on to the look only if it was done.
printf '\0%s\0' "$status"
[ "$status" = 0 ] || exit "$status"
shift "$(($# - 5))"
