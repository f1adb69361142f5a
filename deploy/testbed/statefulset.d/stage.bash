# shellcheck shell=bash disable=SC2034,SC2154  # the stories and story.bash share these variables
# What the stories on a StatefulSet share: the cluster, a bot with its Role, and the diagnosis.

# Sets `codes` to the findings that matter. No answer may speak of hosts' tools.
diagnose() {
  say_as alice diagnose
  cp "$work/answer.json" "$work/diagnosis.json"
  codes=$(jq -rs '[.[].findings[]? | select(.severity != "note") | .code] | unique | join(" ")' "$work/diagnosis.json")
  ! grep -E 'SSH|systemctl|journalctl' <<<"$answer" || wrong 'the answer takes a pod for a machine.'
}

finds() { diagnose && [[ $codes == "$1" ]]; } # CODES

is_healthy() { [[ $(answer_to health) == "lab is healthy: $replicas of $replicas"* ]]; }

# Prints the commands for a finding of the last diagnosis. Of a question, it takes the answer no. If the advice is a
# request, it prints the script in the answer to that.
commands_for() { # CODE
  local cure
  cure=$(jq -s --arg code "$1" 'first(.[].findings[]? | select(.code == $code)).cures[0] | .no[0] // .' "$work/diagnosis.json")
  if [[ $(jq -r .kind <<<"$cure") == by-hand ]]; then
    jq -r '.lines[]' <<<"$cure"
  else
    say_as alice "$(jq -r '.lines[0]' <<<"$cure") because it was advised" >&2
    sed -n '/^ *bash .dev.fd/,/^END_OF_PLAN/p' <<<"$answer"
  fi
}

# Passes a plan's script on up to the line that matches, as if it had been interrupted there.
cut_before() { sed "/$1/,\${/^END_OF_PLAN/!d}"; } # PATTERN

# The person on call runs them, with the administrator's rights.
paste_lines() { # COMMANDS
  [[ -n $1 ]] || wrong "the diagnosis has no commands: $answer"
  note "pasted:"$'\n'"$1"
  env --chdir="$work" HOME="$work" bash -c "$1" <<<"$password" >>"$work/said" 2>&1 || wrong "the printed commands have failed: $(tail -n 5 "$work/said")"
}

# No other pod may be touched.
follow() { # CODE
  local before
  await finds "$1"
  before=$(list_pods)
  paste_lines "$(commands_for "$1")"
  await is_healthy
  [[ $(comm -12 <(say "$before") <(list_pods) | wc -l) == 2 ]] || wrong 'the repair has restarted another pod.'
}

list_pods() { kubectl get pods -o 'jsonpath={range .items[*]}{.metadata.uid} {.status.containerStatuses[0].restartCount}{"\n"}{end}' | sort; }

has_restarted_all() { [[ -z $(comm -12 <(say "$1") <(list_pods)) ]]; } # EARLIER-LIST-OF-PODS

# Installs the cluster that the story needs, unless the last story has left it. Sets `flags`, with which the bot finds it.
install_for() { # STORY
  local choices=(--chart "${1#chart-}") secrets=()
  case $1 in
    chart-kamaji) choices+=(--auth) secrets=(--tls-secret etcd-client --ca-secret etcd-ca) ;;
    chart-karmada*) secrets=(--tls-secret etcd-client) ;;
    chart-*) ;;
    advice-scaled-up*) choices=(--chart mayastor --members 1) installed='' ;;
    advice-moved-pod) choices=(--chart karmada) secrets=(--tls-secret etcd-client) installed='' ;;
    advice-moved-claim | advice-old-volumes) choices=(--members 1 --tls --auth) secrets=(--tls-secret etcd-client --password-secret etcd-root/password) installed='' ;;
    rebuild-lone) choices=(--chart milvus --members 1 --tls) secrets=(--tls-secret etcd-client) ;;
    rebuild-lone-deleted) choices=(--chart cloudpirates --members 1 --tls) secrets=(--tls-secret etcd-client) ;;
    rebuild-claims-bitnami) choices=(--chart milvus) ;;
    rebuild-large) choices=(--chart cloudpirates --tls) secrets=(--tls-secret etcd-client) ;;
    rebuild-*) choices=(--chart cloudpirates --tls --auth) secrets=(--tls-secret etcd-client --password-secret etcd-root/password) ;;
    *) choices=(--tls --auth) secrets=(--tls-secret etcd-client --password-secret etcd-root/password) ;;
  esac
  [[ ${choices[*]} != "${installed:-}" ]] || return 0
  installed=${choices[*]} flags=(--namespace store --statefulset etcd "${secrets[@]}")
  if [[ $is_booted == no ]]; then
    boot_lab --flavor statefulset --load "${choices[@]}"
  else
    stop_bot
    lab reinstall --load "${choices[@]}" >>"$work/said" 2>&1 || wrong "etcd was not installed again: $(tail -n 3 "$work/said")"
    write_keys 20
  fi
  eval "$(lab env)"
  replicas=$(kubectl get statefulset etcd -o 'jsonpath={.spec.replicas}')
  password=$(kubectl get secret etcd-root --ignore-not-found -o 'jsonpath={.data.password}' | base64 -d)
  configure_bot_with_role
  start_bot_and_listen
}

# The lab's configuration gets the endpoints and the Role that `quorate init` has written.
configure_bot_with_role() {
  local endpoints section
  rm -rf "$work/init"
  mkdir "$work/init"
  "$program" init "${flags[@]}" --config "$work/init/quorate.yaml" --people alice,bob </dev/null >>"$work/said"
  kubectl apply -f "$work/init/quorate-role.yaml" >/dev/null
  kubectl config view --raw -o json \
    | jq --arg token "$(kubectl create token quorate --duration 2h)" '.users[0].user = {token: $token}' >"$work/bot.conf"
  chmod 600 "$work/bot.conf"
  endpoints=$(grep -oE 'https?://[^" ]*:2379' "$work/init/quorate.yaml" | sed 's/.*/"&"/' | paste -sd,)
  section="$(printf '%s: %s, ' "${flags[@]#--}")kubeconfig: $work/bot.conf"
  sed -i -E "/^    (auth|tls|kubernetes):/d; s|^    endpoints:.*|    endpoints: [$endpoints]\n    kubernetes: {$section}|" "$state/quorate.yaml"
  # The stories listen to the watch, also in a benchmark.
  [[ $is_as_shipped == yes ]] || configure_cluster watch true
}
