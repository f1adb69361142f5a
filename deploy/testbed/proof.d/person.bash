# shellcheck shell=bash
# Simulates a tired operator after a disaster, who asks the obvious questions,
# does whatever the answers suggest, and approves every plan but an unadvised replacement that would cost writes.

# More than any repair should take.
most_words=20

# Continues until the bot reports that all is well, or has no suggestions left.
person_repairs() {
  local command most=$((words + most_words))
  tried='|'
  offers=()
  while ((words < most)); do
    # A run that needs a person comes first.
    if [[ $ended != needs-person ]]; then
      ask health
      if [[ $kind == health && $(field healthy) == true ]]; then return; fi
    fi
    plan_own_words
    while ((words < most)); do
      if ! command=$(first_untried); then
        mend_something || return 0
        break
      fi
      tried+="$command|"
      case $command in
        retry* | abort* | resume*)
          words=$((words + 1))
          follow_run bob "$command"
          await_reboot
          after_run
          break
          ;;
        'on '*)
          type_on_host "$command"
          continue
          ;;
      esac
      ask "$command"
      if [[ $kind == plan ]] && is_costly_own_idea "$command"; then
        say_as alice "withdraw $plan"
        ask diagnose
      elif [[ $kind == plan ]]; then
        approve
        after_run
        break
      elif mend_cause; then
        tried='|'
        break
      fi
    done
  done
}

ask() {
  ask_and_judge "$1"
  take_offers
}

# The verdict accepts no loss by a replacement, so that it finds the advice that leads to one.
is_costly_own_idea() { # COMMAND
  read_card && [[ $1 == 'replace '* && "${offers[*]}" != *"${1% because *}"* && $(remarks) == *'will be missing from the cluster'* ]]
}

after_run() {
  # Commands that were refused while the run was open are worth another try.
  [[ $ended == needs-person ]] || tried='|' offers=()
  # A blocked undo ends with a second `abort`.
  tried=${tried/|abort|/|}
  take_offers
}

# With nothing left to ask, the operator finds the firewall rule or disarms the alarm.
mend_something() { { end_fault hide || end_fault alarm-nospace; } && tried='|'; }

# Tries the bot's suggestions first, then the operator's own ideas.
first_untried() {
  local command
  for command in "${offers[@]}" "${own[@]}"; do
    [[ $tried != *"|$command|"* ]] || continue
    [[ $ended == needs-person || $command != @(retry|abort|resume)* ]] || continue
    echo "$command"
    return
  done
  return 1
}

plan_own_words() {
  local member
  own=()
  for member in $(down_members); do own+=("replace member $(host "$member") because it does not come back"); done
  for member in "${order[@]}"; do own+=("recover cluster from $(host "$member") because the others are lost"); done
}

down_members() {
  local member
  for member in "${order[@]}"; do [[ $served_before == *"$member"* ]] || echo "$member"; done
}

# Collects the cures of the findings, and the commands in the text that can be typed as they are, or with a host for X.
# The latest come first.
take_offers() {
  local found=() text there subject command
  text=$(jq -r 'select(.kind != "journal" and .kind != "plan") | .text' "$work/answer.json")
  # "There" means the host that the answer mentions.
  there=$(hosts_named_in "$text" | sed -n 1p)
  mapfile -t found < <(
    while read -r subject command; do
      offers_to_type "$(hosts_named_in "$subject")" <<<"$command"
    done < <(jq -r 'select(.kind != "plan") | .findings[]? | "\(.subject) \(.cures[].lines[])"' "$work/answer.json")
    { grep -oE '`[^`]*`|^  +[a-z].*' <<<"$text" || true; } | tr -d '`' | offers_to_type "$there"
  )
  offers=("${found[@]}" "${offers[@]}")
}

offers_to_type() { # HOST
  local command member unit=${etcd_unit:?}
  unit=${unit%.service}
  while read -r command; do
    case $command in
      'replace member X'* | 'recover cluster from X'*)
        for member in $(down_members); do echo "${command/X/$(host "$member")} because it does not come back"; done
        ;;
      "systemctl stop $unit"* | "systemctl start $unit"* | "systemctl restart $unit"*) [[ -z $1 ]] || echo "on $1: $command" ;;
      *[A-Z][A-Z]* | *' X'* | 'approve '* | 'withdraw'* | 'deny '* | health | help* | members) ;;
      'replace '* | 'recover '* | 'restore '* | 'remove '* | 'restart '* | 'stop member '*)
        if [[ $command == *' because '* ]]; then echo "$command"; else echo "$command because the answer says so"; fi
        ;;
      'retry'* | 'abort'* | 'start '* | 'add '* | 'promote '* | 'defragment'* | 'compact'* | 'unmask'* | 'heal'* | 'repair'*) echo "$command" ;;
    esac
  done
}

type_on_host() { # COMMAND, as `on HOST: systemctl ...`
  words=$((words + 1))
  act ssh "${1:3:1}" "sudo ${1#*: } --no-block" </dev/null || true
  sleep 5
  # The command may have changed the bot's answers.
  tried="|$1|"
}
