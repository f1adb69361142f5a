# shellcheck shell=bash
# A tired person at the chat: asks what everybody would ask, then does whatever the answers offer, and approves each plan.

# More than any repair should take.
most_words=14

# Until the bot says that all is well, or has nothing left to offer.
person_repairs() {
  local command
  tried='|'
  offers=()
  while ((words < most_words)); do
    # A run that wants somebody comes first.
    if [[ $ended != needs-person ]]; then
      say_as alice health
      if [[ $kind == health && $(field healthy) == true ]]; then return; fi
    fi
    plan_own_words
    while ((words < most_words)); do
      command=$(first_untried) || return 0
      tried+="$command|"
      case $command in
        retry* | abort* | resume*)
          follow bob "$command"
          break
          ;;
        'on '*)
          type_on_host "$command"
          continue
          ;;
      esac
      say_as alice "$command"
      if [[ $kind == plan ]]; then
        approve
        break
      fi
    done
  done
}

# What the bot has offered comes first; then what one would think of.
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
  for member in "${order[@]}"; do is_healthy "$(address "$member")" || own+=("replace member $(address "$member") because it does not come back"); done
  for member in "${order[@]}"; do own+=("recover cluster from $(address "$member") because the others are lost"); done
}

# Each person sits at one chat from the first round to the last: starting one takes longer than most answers.
declare -A typing=() hearing=()

open_chat() { # PERSON OPTION...
  local person=$1 open
  shift
  mkfifo "$work/heard.$person"
  exec {open}> >(chat --as "$person" --json "$@" -c - >"$work/heard.$person" 2>>"$seen/complaints")
  typing[$person]=$open
  exec {open}<"$work/heard.$person"
  hearing[$person]=$open
}

# Into answer.json, up to the empty line that ends the answer.
type_and_hear() { # PERSON WORDS
  local line
  words=$((words + 1))
  printf '\n-- %s, %s: %s\n' "$(date +%T)" "$1" "$2" >>"$here/said"
  printf '%s\n' "$2" >&"${typing[$1]}"
  while IFS= read -ru "${hearing[$1]}" line && [[ -n $line ]]; do printf '%s\n' "$line"; done >"$here/answer.json"
}

say_as() { # PERSON WORDS
  type_and_hear "$1" "$2"
  jq -r .text "$here/answer.json" >>"$here/said"
  kind=$(jq -rs '[.[].kind | select(IN("plan", "refusal", "answer", "health", "error"))] | first // "nothing"' "$here/answer.json")
  take_offers
}

field() { jq -rs --arg name "$1" '[.[][$name] | select(. != null)] | last // "" | tostring' "$here/answer.json"; } # NAME

# Commands in backquotes that can be typed as they are, or with a host in the place of X. The latest ones come first.
take_offers() {
  local found=() host
  # "There" is the host that the answer speaks of.
  host=$(jq -r .text "$here/answer.json" | grep -om1 '10\.0\.1\.[1-3]' | head -n 1 || true)
  mapfile -t found < <({ jq -r '.text' "$here/answer.json" | grep -o '`[^`]*`' || true; } | tr -d '`' | offers_to_type "$host")
  offers=("${found[@]}" "${offers[@]}")
}

offers_to_type() { # HOST
  local command member
  while read -r command; do
    case $command in
      'replace member X'* | 'recover cluster from X'*)
        for member in "${order[@]}"; do
          is_healthy "$(address "$member")" || echo "${command/X/$(address "$member")} because it does not come back"
        done
        ;;
      'systemctl stop etcd2'* | 'systemctl start etcd2'* | 'systemctl restart etcd2'*) [[ -z $1 ]] || echo "on $1: $command" ;;
      *[A-Z][A-Z]* | *' X'* | 'approve '* | 'withdraw'* | 'deny '* | health | help* | members) ;;
      'replace '* | 'recover '* | 'restore '* | 'remove '*) if [[ $command == *' because '* ]]; then echo "$command"; else echo "$command because the answer says so"; fi ;;
      'retry'* | 'abort'* | 'start '* | 'add '* | 'promote '* | 'defragment'* | 'compact'* | 'unmask'* | 'heal'* | 'repair'*) echo "$command" ;;
    esac
  done
}

type_on_host() { # COMMAND, as `on HOST: systemctl ...`
  local host=${1#on }
  words=$((words + 1))
  printf '\n-- %s, %s\n' "$(date +%T)" "$1" >>"$here/said"
  as_root "${host:7:1}" <<<"${1#*: } --no-block" >>"$here/said" 2>&1 || true
  sleep 5
  # That may have changed the answers.
  tried="|$1|"
}

# With as many people as the plan needs, and to the end of its run.
approve() {
  local plan risk last=bob
  plan=$(field plan)
  risk=$(field risk)
  if [[ $risk == disaster ]]; then
    say_as bob "approve $plan on lab"
    last=carol
  fi
  if [[ $risk == disaster ]]; then follow "$last" "approve $plan on lab"; else follow "$last" "approve $plan because it is right"; fi
}

# Says something about a run, and waits until that ends or wants somebody.
follow() { # PERSON WORDS
  type_and_hear "$1" "$2"
  jq -r 'select(.kind != "journal" and .kind != "card") | .text' "$here/answer.json" >>"$here/said"
  ended=$(jq -rs '[.[] | select(.kind == "run") | .state] | last // ""' "$here/answer.json")
  # What was refused while the run was open is worth another word.
  [[ $ended == needs-person ]] || tried='|'
  # A way back that is blocked ends with a second `abort`.
  tried=${tried/|abort|/|}
  take_offers
}
