# shellcheck shell=bash disable=SC2154,SC2034,SC2016  # a part of the script that PlanScript.java assembles
# Takes what is given up and what is kept, each with a command that prints its revision.
compare() {
  local lost kept
  lost=$(eval "$2") && [ -n "$lost" ] || lost=unknown
  kept=$(eval "$4") && [ -n "$kept" ] || kept=unknown
  echo "Revisions: $1 has $lost, and $3 has $kept."
  [ "$lost" -le "$kept" ] 2>/dev/null && return
  ask "Writes may be lost: $1 (revision $lost) is given up for $3 (revision $kept). Type lose to accept that, or stop: " &&
    [ "$answer" = lose ] || fail 'No data was changed. Delete nothing. Without a quorum, ask Quorate to recover from the newer copy. Otherwise ask it to diagnose.'
}
