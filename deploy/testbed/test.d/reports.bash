# shellcheck shell=bash disable=SC2154  # deploy/test has `logs`
# Reads Maven's log and Surefire's reports.

slow_class_seconds=10
progress_seconds=15

# Reduces Maven's log to its warnings and errors, and two lines for each class. The jar of `contract` is empty on purpose.
progress_by_class() { sed -un '/JAR will be empty/d; /^\[INFO\]/!p; /^\[INFO\] \(Compiling\|Running\|Tests run\|Quorate.*FAILURE\)/p'; }

# The same for hundreds of classes, with a line now and then.
progress_by_time() {
  local line since=$SECONDS next=0 tests=0
  while IFS= read -r line; do
    [[ $line == '[INFO]'* || $line == *'JAR will be empty'* ]] || say "$line"
    [[ $line =~ Tests\ run:\ ([0-9]+).*\ in\ dev\.quorate\.(.*) ]] || continue
    tests=$((tests + BASH_REMATCH[1]))
    if ((SECONDS >= next)); then
      printf '%4d s  %5d tests, last in %s\n' $((SECONDS - since)) "$tests" "${BASH_REMATCH[2]}"
      next=$((SECONDS + progress_seconds))
    fi
  done
}

# Prints "PASSED FAILED", from the totals of the modules.
count_tests() { # LOG
  awk -F'[:,] ' '/^\[[A-Z]*\] Tests run: / && !/Time elapsed/ { passed += $2 - $4 - $6 - $8; failed += $4 + $6 }
    END { print passed + 0, failed + 0 }' "$1"
}

# Prints the end of what each failed class has logged.
show_output_of_failures() { # LOG
  local class file
  for class in $(sed -n 's/^\[ERROR\] Tests run: .* in //p' "$1"); do
    for file in {.,bot-core,adapters}/*/target/surefire-reports/"$class"-output.txt; do
      [[ ! -s $file || ! $file -nt $logs/began ]] || { say $'\n'"The end of $file:" && tail -n 30 "$file"; }
    done
  done
}

# Prints "SECONDS CLASS" for the classes of this run, the slowest first. Surefire's report on a class has a line that
# ends with "Time elapsed: 12.34 s -- in CLASS".
class_times() {
  find . -path '*/target/surefire-reports/*.txt' ! -name '*-output.txt' -newer "$logs/began" \
    -exec sed -n 's/^Tests run:.*Time elapsed: \([0-9,.]*\) s.* in dev\.quorate\.\(.*\)/\1 \2/p' {} + \
    | tr -d , | LC_ALL=C sort -rn
}

slowest_classes() { class_times | awk 'NR == 1 { print "\nThe slowest test classes:" } NR <= 5 { printf "%6d s  %s\n", $1, $2 }'; }

# A class must also have taken a fortieth of the time of all, so that a slow or busy machine names no more of them.
untagged_slow_classes() {
  local seconds class limit
  limit=$(class_times | awk -v least="$slow_class_seconds" '{ all += $1 } END { print int(all / 40 > least ? all / 40 : least) }')
  class_times | while read -r seconds class; do
    ((${seconds%.*} >= limit)) || continue
    sources_of "${class%%\$*}" | xargs -r grep -qE '@Tag\("(slow|house|long|lab)"\)' || printf '%6d s  %s\n' "${seconds%.*}" "$class"
  done | sed '1i \\nThese classes are slow, and lack @Tag("slow"):'
}
