# shellcheck shell=bash disable=SC2154  # deploy/test has `logs`, and maven.bash has `built` and `only_changes`
# The linters: Error Prone and NullAway in the compiler, ShellCheck, and actionlint.

# CI cannot know which commit it has tested last, so this must exceed the commits between two of its runs.
linted_commits=80
# With more changed sources, compiling them twice takes longer than one build with the linters.
most_linted_sources=1000

# Prints the scripts that no other one sources by a fixed name.
entry_scripts() {
  find deploy deploy/{packaging,testbed,bench,tools} deploy/testbed/{lab.d,test.d/bin} .ci -maxdepth 1 -type f -perm -u+x
  printf '%s\n' deploy/testbed/{lab.d/flavors/*/flavor,causes/*}.bash deploy/packaging/package.d/{pre,post}*
  printf '%s\n' bot-core/diagnosis/src/main/resources/dev/quorate/core/shell/*.bash
}

host_scripts() { printf '%s\n' adapters/host-ssh/src/main/resources/dev/quorate/host/*/*.sh; }

# These two take the files on standard input.
check_scripts() { xargs -r -d '\n' shellcheck --external-sources --severity=warning "$@"; } # OPTION...

# The scripts for hosts are pieces that are joined before they run, so only errors count in them.
check_host_scripts() { xargs -r -d '\n' shellcheck --shell=sh --severity=error; }

lint_all_scripts() { entry_scripts | check_scripts --check-sourced && host_scripts | check_host_scripts; }

# actionlint gives the workflows' commands to ShellCheck, if that is installed.
lint_workflows() {
  local program
  if program=$(find_actionlint); then
    part "actionlint" "$program" .github/workflows/*.yml
  else
    not_run "the check of the workflows" "put actionlint on the PATH."
  fi
}

# ShellCheck takes the core that is idle while the first module compiles. Java's second compiler stays off: javac
# loads Error Prone anew for each compilation, so most of what that compiler made would be thrown away.
build_with_linters() {
  local linter code=0
  { ! command -v shellcheck >/dev/null || lint_all_scripts; } >"$logs/shellcheck" 2>&1 &
  linter=$!
  stamped_build -Plint -fae clean verify || code=1
  wait "$linter" || code=1
  cat "$logs/shellcheck"
  return "$code"
}

lint_everything() {
  download need_program shellcheck
  lint_workflows
  part "build, with Error Prone, NullAway and ShellCheck" build_with_linters
}

# Prints the commit where the work in this checkout began. If there is no such work, the last commit counts as that.
lint_base() {
  local other base=HEAD
  for other in '@{upstream}' origin/HEAD main HEAD; do
    base=$(git merge-base HEAD "$other" 2>/dev/null) && break
  done
  [[ -n $(changed_files "$base") ]] || base=$(git rev-parse --quiet --verify "$base^" || echo "$base")
  git rev-parse --short "$base"
}

# Prints a commit before the latest ones, and before all that the upstream branch lacks. Fails if the clone has none.
batch_base() {
  local base
  base=$(git rev-parse --quiet --verify "HEAD~$linted_commits" 2>/dev/null) || return
  if git rev-parse --quiet --verify '@{upstream}' &>/dev/null; then git merge-base "$base" '@{upstream}'; else echo "$base"; fi
}

# Other settings or versions of the linters can find faults in any file.
can_lint_only_changes() { # COMMIT
  local files
  files=$(changed_files "$1")
  ! grep -qE '(^|/)(pom\.xml|\.shellcheckrc|lint\.bash|java\.bash)$|^\.mvn/' <<<"$files" \
    && (($(grep -c '\.java$' <<<"$files") <= most_linted_sources))
}

lint_changes() { # COMMIT [format]
  local file entries sources=() scripts=() sourced=() pieces=()
  entries=$(entry_scripts)
  while read -r file; do
    if [[ ! -f $file ]]; then
      continue
    elif [[ $file == */src/@(main|test)/java/*.java ]]; then
      sources+=("$file")
    elif grep -qxF "$file" <<<"$entries"; then
      scripts+=("$file")
    elif [[ $file == *.bash ]]; then
      sourced+=("$file")
    elif [[ $file == adapters/host-ssh/src/main/*.sh ]]; then
      pieces+=("$file")
    fi
  done < <(changed_files "$1")
  local script_count=$((${#scripts[@]} + ${#sourced[@]} + ${#pieces[@]}))
  say "Changed since $1: ${#sources[@]} of the Java sources, and $script_count of the scripts."
  if ((${#sources[@]} > 0)); then
    (($# == 1)) || counted_part "format" deploy/tools/format "${sources[@]}"
    counted_part "Error Prone and NullAway" lint_sources "${sources[@]}"
  fi
  if ((script_count > 0)) && download need_program shellcheck; then
    counted_part "ShellCheck" lint_changed_scripts
  fi
  if grep -q '^\.github/workflows/' <<<"$(changed_files "$1")"; then lint_workflows; fi
}

# A sourced file that is checked alone cannot know who sets and uses its variables. So the scripts that name it are
# checked with it.
lint_changed_scripts() { # uses the lists of lint_changes
  local code=0
  lines "${scripts[@]}" | check_scripts || code=1
  lines "${sourced[@]}" | check_scripts --exclude=SC2034,SC2154 || code=1
  scripts_that_name "${sourced[@]}" | check_scripts --check-sourced || code=1
  lines "${pieces[@]}" | check_host_scripts || code=1
  return "$code"
}

scripts_that_name() { (($# == 0)) || entry_scripts | xargs -d '\n' grep -lF -e "$(lines "$@")" || true; } # FILE...

lines() { (($# == 0)) || printf '%s\n' "$@"; }

# The linters see whatever is compiled. So first all classes are brought up to date without them, and then only these
# sources are compiled again.
lint_sources() { # FILE...
  local file compile=(maven -T 2 "${only_changes[@]}" -pl "$(modules_of "$@")" -am test-compile)
  rm -f "$built"
  remove_stale_classes && "${compile[@]}" | build_progress || return
  for file in "${@/%.java/.class}"; do
    file=${file/src\/main\/java/target/classes}
    rm -f "${file/src\/test\/java/target/test-classes}"
  done
  "${compile[@]}" -Plint -fae | build_progress
}
