# shellcheck shell=bash
# The room. alice asks and stops waiting when the plan is posted; bob and carol approve and wait until the run ends.

# Each person keeps one chat client for the round, because starting one takes longer than most answers.
declare -A typing=() hearing=()

open_chat() { # PERSON
  local open waiting=(--timeout "$((300 + wait_seconds))")
  [[ $1 != alice ]] || waiting=(--no-wait --timeout "$wait_seconds")
  mkfifo "$lab/heard.$1"
  exec {open}> >(exec "${program:-$root/deploy/quorate}" chat --socket "$lab/chat.sock" --room ops --as "$1" --json "${waiting[@]}" -c - \
    >"$lab/heard.$1" 2>>"$here/complaints")
  typing[$1]=$open
  clients+=($!)
  exec {open}<"$lab/heard.$1"
  hearing[$1]=$open
}

# Writes the answer to answer.json, up to the empty line that ends it.
type_and_hear() { # PERSON WORDS
  local line answer
  [[ -n ${typing[$1]:-} ]] || open_chat "$1"
  words=$((words + 1))
  note "$1: $2"
  printf '%s\n' "$2" >&"${typing[$1]}"
  exec {answer}>"$here/answer.json"
  while IFS= read -ru "${hearing[$1]}" line && [[ -n $line ]]; do
    printf '%s\n' "$line" >&"$answer"
    if [[ $line == *'"kind":"step"'* && $line =~ \"step\":([0-9]+) ]]; then reach_step "${BASH_REMATCH[1]}"; fi
  done
  exec {answer}>&-
  jq -r 'select(.kind != "journal" and .kind != "card") | .text' "$here/answer.json" >>"$here/said"
}

field() { jq -rs --arg name "$1" '[.[][$name] | select(. != null)] | last // "" | tostring' "$here/answer.json"; } # NAME

# Sets `kind`, and `cause` for a refusal. Every answer is checked against what the round has done.
say_as() { # PERSON WORDS
  served_before=$(serving_members)
  type_and_hear "$1" "$2"
  kind=$(jq -rs '[.[].kind | select(IN("plan", "refusal", "answer", "health", "error"))] | first // "nothing"' "$here/answer.json")
  check_answer "$2"
}

# Approves the last answer's plan with as many people as it needs, and waits for the end of its run.
approve() {
  local plan
  jq -s '[.[] | select(.kind == "plan")] | first' "$here/answer.json" >"$here/card.json"
  plan=$(field plan)
  read -r last_step sealing_step < <(jq -r '.steps | "\(length) \(map(select(.pointOfNoReturn).number) | first // length)"' "$here/card.json")
  plans=$((plans + 1))
  # A member is hidden only for a while, and answers again by the time somebody approves.
  changed_since_card=no
  if end_trouble hide; then changed_since_card=yes; fi
  if [[ $(field risk) == disaster ]]; then
    type_and_hear bob "approve $plan on lab"
    follow carol "approve $plan on lab"
  else
    follow bob "approve $plan because it is right"
  fi
  check_end_of_run
}

# Sends a command about a run, and waits until the run ends or needs a person.
follow() { # PERSON WORDS
  type_and_hear "$1" "$2"
  ended=$(jq -rs '[.[] | select(.kind == "run" or .kind == "card") | .state] | last // ""' "$here/answer.json")
  [[ -z $rebooting ]] || wait "$rebooting"
  rebooting=''
}

reach_step() { # NUMBER
  if (($1 >= sealing_step)); then
    sealing_step=$((last_step + 1))
    give_up_what_stale_members_took
  fi
  if [[ $reboot_is_due == yes ]] && (($1 > last_step * reboot_percent / 100)); then
    reboot_is_due=no changed_since_card=yes
    note "at step $1 of $last_step:"
    act break "$rebooted_host" reboot &
    rebooting=$!
  fi
}

last_words() { jq -rs '[.[] | select(.kind != "journal" and .kind != "card")] | last | .text // "no answer"' "$here/answer.json" | tr -s '\n ' ' ' | cut -c1-300; }

# A void plan has changed nothing. That is right only if the cluster is no longer as the card showed it.
check_end_of_run() {
  case $ended in
    done) stale=() ;;
    void)
      voided=$((voided + 1))
      [[ $changed_since_card == yes || $(serving_members) != "$served_before" ]] || flaw person "void although nothing had changed: $(last_words)"
      ;;
    *) flaw person "the approved plan is ${ended:-not running}: $(last_words)" ;;
  esac
}
