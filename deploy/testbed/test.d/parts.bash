# shellcheck shell=bash disable=SC2154  # deploy/test has `logs`
# Runs the parts of deploy/test, and reports their results and times.

results=()
failed=()
passed=0
download_seconds=0

part() { # NAME COMMAND...
  local name=$1 since=$SECONDS code=0
  printf '\n== %s\n' "$name"
  "${@:2}" || code=$?
  record "$name" "$code" $((SECONDS - since))
  return "$code"
}

record() { # NAME EXIT-CODE SECONDS
  local result=ok
  if (($2 == 0)); then passed=$((passed + 1)); else result=FAILED failed+=("$1"); fi
  printf '== %s: %s, %d s\n' "$1" "$result" "$3"
  results+=("$(printf '%6d s  %-7s  %s' "$3" "$result" "$1")")
}

# What cannot run on this machine is named, and is an error where CI is set.
not_run() { # WHAT WHY
  results+=("$(printf '%8s  NOT RUN  %s: %s' '' "$1" "$2")")
  [[ -z ${CI:-} ]] || failed+=("$1")
}

# Downloads come before the tests, where no deadline runs.
download() { # COMMAND...
  local since=$SECONDS code=0
  "$@" || code=$?
  download_seconds=$((download_seconds + SECONDS - since))
  return "$code"
}

# Surefire's report on a class has a line that ends with "Time elapsed: 12.34 s -- in CLASS".
slowest_classes() {
  find . -path '*/target/surefire-reports/*.txt' -newer "$logs/began" \
    -exec sed -n 's/^Tests run:.*Time elapsed: \([0-9,]*\)[0-9.]* s.* in dev\.quorate\.\(.*\)/\1 \2/p' {} + \
    | tr -d , | sort -rn | awk 'NR == 1 { print "\nThe slowest test classes:" } NR <= 10 { printf "%6d s  %s\n", $1, $2 }'
}

summarize() {
  printf '\n%6d s  %7s  downloads\n' "$download_seconds" ''
  printf '%s\n' "${results[@]}"
  printf '%6d s  in all\n' "$SECONDS"
  ((${#failed[@]} == 0)) || printf 'failed: %s\n' "${failed[@]}"
  printf '%d passed, %d failed\n' "$passed" "${#failed[@]}"
  ((${#failed[@]} == 0))
}
