# shellcheck shell=bash disable=SC2034,SC2154  # deploy/measure has `measure`, `command` and `log`
# The tables of docs/measurements.md: which commands they need, and where each figure is in a command's output.

row() { # CELL...
  printf '| %s ' "$@"
  echo '|'
}

heading() { # TITLE...
  echo
  row "$@"
  printf '|---%.0s' "$@"
  echo '|'
}

# A figure that the output lacks is shown as "?", and never as 0.
or_unknown() { tail -n 1 | grep . || echo '?'; }

# Prints a cell from the last row whose first cell begins with these words. The first cell after that one is 1.
cell() { # WORDS NUMBER
  awk -F' *\\| *' -v words="$1" -v at="$2" 'index($2, words) == 1 { print $(at + 2) }' "$log" | or_unknown
}

match() { sed -nE "s/^.*$1.*\$/\\1/p" "$log" | or_unknown; } # PATTERN with one group

seconds() { awk -v ms="$1" 'BEGIN { if (ms ~ /^[0-9]+$/) printf ms < 3000 ? "%.2f s" : "%.1f s", ms / 1000; else print "?" }'; }

ratio() { awk -v a="$1" -v b="$2" 'BEGIN { if (a + 0 && b + 0) printf "%.2f", a / b; else print "?" }'; }

median() { sort -n | awk '{ v[NR] = $1 } END { print NR ? v[int((NR + 1) / 2)] : "?" }'; }

# Names a command only in its first row.
end_row() { # CELL...
  local shown="\`$command\`"
  has_passed || shown+=' **failed**'
  [[ $command != "${last_shown:-}" ]] || shown=''
  last_shown=$command
  row "$@" "$shown"
}

compare() { end_row "$1" "$(seconds "$2")" "$(seconds "$3")" "$(ratio "$2" "$3")"; } # TITLE QUORATE BY-HAND

compare_row() { compare "$1" "$(cell "$2" 2)" "$(cell "$2" 1)"; } # TITLE ROW

print_repairs() {
  local scripted release took
  heading Repair Quorate 'By hand' Ratio Command
  measure 'bench/speed 5 --markdown' "${earlier[@]}"
  scripted=$(cell scripted 1)
  compare "A wiped member, against the plan's own commands" "$(cell quorate 1)" "$scripted"
  while read -r release took; do
    compare "The same with $release" "$took" "$scripted"
  done < <(sed -nE 's/^quorate ([^,]*),.*: ([0-9]+) ms.*/\1 \2/p' "$log")
  compare 'The same, against commands without a backup or checks' "$(cell quorate 1)" "$(cell bare 1)"

  measure 'bench/speed-large 2000 1'
  compare_row 'A member with 2 GB, while a client writes' 'while a client writes'
  compare_row "That client's longest pause" "that client's longest pause"

  measure 'testbed/statefulset plan-speed'
  compare 'A wiped pod' "$(sed -nE 's/.*replace member .* took ([0-9]+) ms/\1/p' "$log" | median)" \
    "$(sed -nE 's/.*the script took ([0-9]+) ms/\1/p' "$log" | median)"

  measure 'bench/defragment 1000 1'
  compare_row 'Defragmenting 1 GB' 'the whole'
  compare_row 'The longest stall of a client that renews a lease' 'all endpoints, renews a lease'
}

outage_row() { # TITLE COMMAND
  local first='to the first accepted write' whole='to the whole cluster'
  measure "$2"
  end_row "$1" "$(seconds "$(cell 'from the fault to the call' 1)")" "$(seconds "$(cell 'in all' 1)")" \
    "$(seconds "$(cell "$first" 2)") ($(cell "$first" 3))" "$(seconds "$(cell "$whole" 2)") ($(cell "$whole" 3))"
}

print_outages() {
  heading Outage 'Fault to call' 'Fault to first write' 'Approval to first write' 'Approval to whole cluster' Command
  outage_row 'Two wiped members' 'bench/speed-recovery 3'
  outage_row 'The same with 2 GB' 'bench/speed-recovery 1 --megabytes 2000'
  outage_row 'Two lost hosts, until three members on new hosts' 'bench/speed-recovery 1 --new-hosts'
  outage_row 'One lost host, round trips of 40 ms' 'bench/speed-recovery 1 --lost --latency 40 --used-wal'
  outage_row 'A StatefulSet' 'bench/speed-recovery-pods 1'
}

print_other_figures() {
  local revert='`revert keys`, 100000'
  heading Subject Figure Command
  measure 'bench/restore-keys 100000 100'
  end_row '`revert keys` of 100,000 keys' \
    "$(seconds "$(cell "$revert" 2)"), of that $(seconds "$(cell "$revert" 3)") until the card; at most $(cell "$revert" 6) MiB"
  end_row '`restore keys` of as many' "$(seconds "$(cell '`restore keys`' 2)")"
  end_row 'Kubernetes objects' "$(cell '`revert keys`, 5000' 4) a second"

  measure 'bench/snapshots --s3 2000'
  end_row 'A snapshot of 2 GB' \
    "saved in $(cell 2000 1) s, tested in $(cell 2000 2) s, copied to S3 in $(cell 2000 3) s; at most $(cell 2000 5) MiB"

  measure 'bench/change-log --lone 2 5'
  end_row 'Writes a second that the change log sustains' "$(cell 'writes a second that the log sustains' 1)"
  end_row 'A flood without a watcher' "$(cell 'writes a second, no watcher' 1) writes a second"
  end_row '40 s of it with `etcdctl watch`' "$(cell 'a burst of' 1)"
  end_row '40 s of it with the change log' "$(cell 'the same with the log' 1)"
  end_row "The card for a restore of $(match 'to the card with ([0-9]+) changes') logged writes" \
    "$(seconds "$(cell 'from the question to the card' 1)")"

  measure 'bench/watch 1000 3'
  end_row 'Watching 1,000 clusters, first minute' "$(match 'minute  1: (.*s), [0-9]+ healthy')"
  end_row 'Third minute' "$(match 'minute  3: (.*messages)')"
}

result_row() { # TITLE COMMAND [PATTERN of the result]
  measure "$2"
  if (($# > 2)); then end_row "$1" "$(match "$3")"; else end_row "$1" "$(has_passed && echo passed || echo failed)"; fi
}

# These mostly wait, so they run side by side.
print_results() {
  local night=testbed/night claims='testbed/statefulset rebuild-claims' faults='testbed/diagnoses --short'
  local clients='testbed/real-clients patroni-replace kube-keys kube-renew kube-care' slow='testbed/slow-bot 10 killed'
  local nights='testbed/nights --minutes 2 --seed 8000' outage='test chats/outage'
  local tests='test HalfDoneRepairsTest RedactionRecallTest DiskFillingTest MattermostTest RehearseInChatTest'
  run_all "$night" "$claims" "$faults" "$slow" &
  run_all "$clients" "$nights" &
  run_all "$outage" "$tests"
  wait

  heading 'What ran' Result Command
  result_row 'A night with Prometheus, Alertmanager and the web page' "$night"
  end_row "From a member's death to its cause in the chat" "$(seconds "$(match 'death to its cause: ([0-9]+) ms')")"
  end_row 'From that death to the page' "$(seconds "$(match 'to the page, at most: ([0-9]+) ms')")"
  result_row 'Diagnoses of known faults' "$faults" '\b([0-9]+ of [0-9]+ right)'
  result_row 'A diagnosis with a tenth of a core' "$slow"
  result_row "Recoveries of a chart's StatefulSet after deleted claims" "$claims"
  end_row 'From the deletion to the call' "$(seconds "$(match 'posted the holds ([0-9]+) ms')")"
  result_row 'A replacement under Patroni; a restored namespace, new certificates and an upgrade under Kubernetes' "$clients"
  result_row 'Nights on hosts' "$nights" '\b([0-9]+ of [0-9]+) nights'
  result_row 'Slack and Discord through an outage of ten minutes' "$outage"
  result_row 'Repairs begun by hand, redaction, a filling disk, Mattermost, the rehearsal' "$tests"
}

# The simulated nights run beside the repairs on hosts, which mostly wait.
print_random_results() { # SEED
  local first=$(($1 * 5000)) proof="testbed/proof --minutes 20 --jobs 2 --seed $(($1 * 100))" set
  local sets=(
    "Simulated nights|--minutes 2 --seed $((100000000 + first))"
    "With the watch|--watch --minutes 1 --seed $((200000000 + first))"
    "With a StatefulSet|--minutes 1 --seed $((900000000 + first))"
    "With its lost majority|--minutes 1 --seed $((950000000 + first))"
    "**Two accidents to the data**|--minutes 4 --seed $((1000000000 + first))"
    "Ordinary work that looks like a loss|--minutes 1 --seed $((2000000000 + first))"
  )
  run_once "$proof" &
  for set in "${sets[@]}"; do run_once "testbed/nights --simulated ${set#*|}"; done
  wait

  heading 'What ran' Passed Command
  result_row 'Repairs on real hosts' "$proof" '\b([0-9]+ of [0-9]+) rounds are right'
  for set in "${sets[@]}"; do result_row "${set%|*}" "testbed/nights --simulated ${set#*|}" '\b([0-9]+ of [0-9]+) nights'; done
}
