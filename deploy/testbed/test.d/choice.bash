# shellcheck shell=bash
# Chooses the pieces of suites.txt for `deploy/test changed`. The choice depends only on the checkout, so a developer
# gets the same as CI. On a slow machine, CI runs only some of them.

budget_seconds=900
# Most pieces take four minutes or more, so without this the end of the budget would often stay unused.
overrun_seconds=90
latest_commits=20
# A piece can take so many times its noted seconds: machines differ, and many of those times are estimates.
slowest_factor=3

# Prints the files that differ from this commit, or from the one before the latest commits. A shallow clone may lack
# that one, and its oldest commit stands in.
changed_files() { # [COMMIT]
  local base=${1:-$(git rev-list --first-parent --max-count=$((latest_commits + 1)) HEAD 2>/dev/null | tail -n 1)}
  [[ -n $base ]] || return 0
  { git diff --name-only --no-renames "$base" -- && git ls-files --others --exclude-standard; } | grep -v '\.md$' || true
}

# Prints all pieces, beginning one further with each commit.
pieces_in_rotation() {
  local pieces first
  mapfile -t pieces < <(piece_names)
  first=$(($(git rev-list --count HEAD 2>/dev/null || echo 0) % ${#pieces[@]}))
  printf '%s\n' "${pieces[@]:first}" "${pieces[@]:0:first}"
}

# Prints how many of the files on standard input match one of the patterns.
count_matches() { # PATTERN...
  local file pattern count=0
  while read -r file; do
    for pattern; do
      # shellcheck disable=SC2053  # a pattern
      [[ $file != $pattern ]] || { count=$((count + 1)) && break; }
    done
  done
  echo "$count"
}

# Prints "PIECE REASON" for all pieces, the most urgent first. After those that a row `first` calls for, each suite
# that is called for gets one piece before any gets a second, and the suite with the most changed files leads. A changed
# test calls only for its own piece.
rank_pieces() { # FILES
  local piece suite patterns count
  local -A turns=()
  for piece in $(pieces_in_rotation); do
    suite=${piece%/*}
    mapfile -t patterns < <(own_rows "$piece" first | tr -s ' ' '\n')
    count=$(count_matches "${patterns[@]}" <<<"$1")
    if ((count > 0)); then
      echo "0 $count $piece for $count of the changed files"
      continue
    fi
    mapfile -t patterns < <(rows "$suite" paths | tr -s ' ' '\n' && test_sources "$piece")
    count=$(count_matches "${patterns[@]}" <<<"$1")
    if ((count == 0)); then
      echo "999 0 $piece in rotation"
    else
      turns[$suite]=$((${turns[$suite]:-0} + 1))
      echo "${turns[$suite]} $count $piece for $count of the changed files"
    fi
  done | sort --stable -k1,1n -k2,2nr | cut -d' ' -f3-
}

seconds_of() { own_rows "$1" takes | cut -d' ' -f1; } # PIECE

# Succeeds if this piece, begun now, is likely to end within so many seconds of the command's start. Its downloads are
# not counted.
ends_in_time() { ((SECONDS + slowest_factor * $(seconds_of "$1") <= $2)); } # PIECE SECONDS

# Prints "PIECE SECONDS REASON" for the most urgent pieces that fit into the budget.
choose_pieces() { # [COMMIT]
  local piece reason seconds left=$budget_seconds
  while read -r piece reason; do
    seconds=$(seconds_of "$piece")
    if ((seconds <= left + overrun_seconds)); then
      left=$((left - seconds))
      printf '%-22s %4d s  %s\n' "$piece" "$seconds" "$reason"
    fi
  done < <(rank_pieces "$(changed_files "$@")")
}
