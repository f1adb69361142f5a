# shellcheck shell=bash
# What the proof adds to the chat of story.bash: it judges every answer, and acts at certain steps of a run.

keeps_chats=yes
on_line=watch_steps

watch_steps() { # LINE
  if [[ $1 == *'"kind":"step"'* && $1 =~ \"step\":([0-9]+) ]]; then reach_step "${BASH_REMATCH[1]}"; fi
}

field() { jq -rs --arg name "$1" '[.[][$name] | select(. != null)] | last // "" | tostring' "$work/answer.json"; } # NAME

# Sets `kind`, and `cause` for a refusal. Every answer is checked against what the round has done.
ask_and_judge() { # WORDS
  served_before=$(serving_members)
  words=$((words + 1))
  say_as alice "$1"
  kind=$(jq -rs '[.[].kind | select(IN("plan", "refusal", "answer", "health", "error"))] | first // "nothing"' "$work/answer.json")
  check_answer "$1"
}

# Has the last answer's plan approved, and judges the end of its run.
approve() {
  read_card
  read -r last_step sealing_step < <(jq -r '.steps | "\(length) \(map(select(.pointOfNoReturn).number) | first // length)"' "$work/card.json")
  plans=$((plans + 1))
  # A member is hidden only for a while, and answers again by the time somebody approves.
  changed_since_card=no
  if end_fault hide; then changed_since_card=yes; fi
  words=$((words + $(jq 'if .risk == "disaster" then 2 else 1 end' "$work/card.json")))
  approve_plan
  await_reboot
  check_end_of_run
}

await_reboot() {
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

last_words() { jq -rs '[.[] | select(.kind != "journal" and .kind != "card")] | last | .text // "no answer"' "$work/answer.json" | tr -s '\n ' ' ' | cut -c1-300; }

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
