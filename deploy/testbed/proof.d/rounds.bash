# shellcheck shell=bash
# Plays the rounds, in one lab or in several, and reports each result as it comes.

players=()

round_numbers() { if [[ $short == yes ]]; then echo "${only:-$(seq ${#short_rounds[@]})}"; else seq "$seed" $((seed + rounds - 1)); fi; }

list_rounds() {
  for number in $(round_numbers); do
    settle_round
    printf 'round %-4s %s\n' "$number" "$(round_in_words)"
  done
}

# Downloads and builds happen before the first round, so they stall none.
fetch_for_rounds() {
  local kind
  while read -r kind; do
    # shellcheck disable=SC2086  # a list of words
    lab fetch $kind </dev/null || stop 2 "the lab cannot be made with $kind, see above."
  done < <(for number in $(round_numbers); do
    settle_round
    is_among "$flavor" "${container_flavors[@]}" || flavor=etcd2
    kind_of_host
  done | sort -u)
}

# Whoever makes a round's directory plays that round.
play_rounds() {
  local since=$SECONDS
  for number in $(round_numbers); do
    [[ -z $minutes ]] || ((SECONDS - since < 60 * minutes)) || break
    work=$seen/round-$number
    mkdir "$work" 2>/dev/null || continue
    settle_round
    # In the background, since bash forgets `set -e` in whatever stands before ||.
    round &
    players=($!)
    wait $! || true
    players=()
  done
}

play_side_by_side() { # the ARGUMENTS of this script
  local job
  for ((job = 1; job <= jobs; job++)); do
    QUORATE_PROOF_SEEN=$seen "$root/deploy/lab" apart "proof$$-$job" "$root/deploy/testbed/proof" "$@" &
  done
  wait
}

# Runs in a process of its own, so it begins with nothing of the round before.
round() {
  began=$SECONDS words=0 plans=0 voided=0 refusals=0 refused='' ended='' kind='' summary=''
  stale=() lost_disks=no outage=0 last_step=0 sealing_step=1 reboot_is_due=no rebooting=''
  touch "$work"/{flaws,reusable,outages}
  trap 'flaw broken "the proof itself failed, in line $LINENO of ${BASH_SOURCE[0]##*/}: $BASH_COMMAND"' ERR
  trap end_round EXIT
  trap 'trap - EXIT; stop_bot KILL; exit 130' TERM
  note "$(round_in_words)"
  new_cluster
  play
  judge
}

end_round() {
  local result=kept wrong
  trap - ERR
  stop_bot KILL
  [[ -n $summary || -s $work/flaws ]] || flaw broken 'the round ended before its verdict'
  [[ -z $refused ]] || result=refused summary="$refused; $summary"
  for wrong in "${wrong_results[@]}"; do
    grep -q "^$wrong " "$work/flaws" || continue
    result=$wrong summary=$(sed -n "/^$wrong /{s///p;q}" "$work/flaws")
    break
  done
  if [[ -s $work/flaws ]]; then
    keep_journals
    printf -v wrong '\n           transcript: %s\n           repeat it:  %s' "$work/said" "$(repeating_command)"
  else
    wrong=''
    find "$work" -mindepth 1 -delete
  fi
  printf 'round %-4s %-7s %s: %s; %s s%s\n' "$number" "$result" "$(round_in_words)" "$summary" $((SECONDS - began)) "$wrong"
  echo "$operation $result" >>"$seen/results"
}

repeating_command() {
  if [[ $short == yes ]]; then printf 'deploy/testbed/proof --short %s' "$number"; else printf 'deploy/testbed/proof --rounds 1 --seed %s' "$number"; fi
  ((${#repeated[@]} == 0)) || printf ' %s' "${repeated[@]}"
}

right_rounds() { grep -cE ' (kept|refused)$' "$seen/results" || true; }

expected_rounds() { if [[ -z $minutes ]]; then round_numbers; else find "$seen" -maxdepth 1 -name 'round-*'; fi | wc -l; }

all_are_right() { (($(right_rounds) > 0 && $(right_rounds) == $(expected_rounds))); }

print_totals() {
  awk -v operations="${operations[*]} all" -v results="kept refused ${wrong_results[*]}" '
    { n[$1, $2]++; n["all", $2]++; played[$1]; played["all"] }
    END {
      rows = split(operations, row); columns = split(results, column)
      printf "\n%-10s", ""
      for (c = 1; c <= columns; c++) printf " %7s", column[c]
      for (r = 1; r <= rows; r++) if (row[r] in played) {
        printf "\n%-10s", row[r]
        for (c = 1; c <= columns; c++) printf " %7d", n[row[r], column[c]]
      }
      print "\n"
    }' "$seen/results"
  printf '%s\n' 'kept: every plan is done, all members are equal, and every write is there that a disk had and no card gave up' \
    'refused: the same, but nothing was planned, for a true cause' \
    'LOST: such a write is gone, members differ, or revisions went back unannounced' \
    'untrue: a refusal or an advice names no cause that the round has' \
    'person: an approved plan did not end as done, or the cluster is not whole' \
    'broken: the proof or the lab failed'
  say "$(right_rounds) of $(expected_rounds) rounds are right, in $SECONDS s"
}

finish() {
  local job
  ((${#players[@]} == 0)) || { kill "${players[@]}" && wait "${players[@]}"; } 2>/dev/null || true
  if ((jobs == 1)); then
    lab down >/dev/null || true
  else
    for ((job = 1; job <= jobs; job++)); do lab apart "proof$$-$job" end >/dev/null || true; done
  fi
  print_totals
  if all_are_right; then
    rm -r "$seen"
  else
    find "$seen" -type d -empty -delete
    say "what was said and seen in the other rounds: $seen"
  fi
}
