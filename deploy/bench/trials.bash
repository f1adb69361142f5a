# shellcheck shell=bash
# Runs trials on a three-host lab, alternately by hand and by Quorate. Sourced by the measuring scripts.

# shellcheck source=deploy/tools/prepare.bash
source "$(dirname "${BASH_SOURCE[0]}")/../tools/prepare.bash"

rounds=5
markdown=no
usage='[ROUNDS=5] [--markdown]'
bot=''
lab=${QUORATE_LAB_STATE:-/var/lib/quorate-lab}

begin_trials() { # ARGUMENTS of the script
  local argument
  for argument; do take_argument "$argument"; done
  prepare_trials 3
  start_bot
}

take_argument() { # ARGUMENT
  case $1 in
    --markdown) markdown=yes ;;
    [1-9] | [1-9][0-9]) rounds=$1 ;;
    *) stop 2 "usage: $0 $usage" ;;
  esac
}

prepare_trials() { # CHOICES of the lab
  can_lab || stop 2 "the lab needs root on Debian or Ubuntu."
  command -v jq >/dev/null || install_missing jq || stop 2 "jq is needed: install it and call me again."
  need_tools
  build
  work=$(mktemp -d /tmp/quorate-speed.XXXXXX)
  trap end_trials EXIT
  deploy_lab down >/dev/null
  deploy_lab up --discovery "$@" >/dev/null
}

end_trials() {
  # shellcheck disable=SC2046  # the bot, and the clients if there are any
  kill $(jobs -p) 2>/dev/null || true
  hang_up
  deploy_lab down >/dev/null
  rm -rf "$work"
}

start_bot() {
  : >"$work/bot.log"
  "$root/deploy/quorate" serve --config "$lab/quorate.yaml" >"$work/bot.log" 2>&1 &
  bot=$!
  # The bot logs this a few seconds after its start, when its warm-up rehearsals are over.
  await_bot "$bot" "$work/bot.log" ' warm after ' 300
}

deploy_lab() { "$root/deploy/lab" "$@"; }

on() { # HOST COMMAND...: over the warm connection
  local host=$1
  shift
  command ssh -qo ControlPath="$work/%h" -o ControlMaster=auto -o ControlPersist=600 -i "$lab/id_ed25519" \
    -o UserKnownHostsFile="$lab/known_hosts" "core@$host" "$@"
}

# Closes the warm connections, which would stay open for ten minutes. Each has a socket in $work, named after its host.
hang_up() {
  local connection
  for connection in "$work"/10.*; do
    command ssh -qo ControlPath="$connection" -O exit "$(basename "$connection")" 2>/dev/null || true
  done
}

milliseconds() { echo $((${EPOCHREALTIME/[.,]/} / 1000)); }

chat() { "$root/deploy/quorate" chat --socket "$lab/chat.sock" --room ops "$@"; }

is_healthy() { curl -fsm 2 "http://$1:2379/health" | grep -q true; }

asked() { # ASK: the plan that alice gets
  local plan
  plan=$(chat --as alice --json --no-wait -c "$1" | tee "$work/ask.json" \
    | jq -r 'select(.kind == "plan") | .plan' | head -n 1)
  [[ -n $plan ]] || stop 1 "no plan: $(cat "$work/ask.json")"
  echo "$plan"
}

# Prints the times of `running` and of the closing summary in milliseconds, by the bot's own clock.
approved_span() { # PERSON COMMAND
  chat --as "$1" --json -c "$2" --timeout 3600 >"$work/run.json" || stop 1 "the run failed: $(tail -n 3 "$work/run.json")"
  jq -rs '[.[] | select(.kind == "run") | .at] | .[0], .[-1]' "$work/run.json" | date -f - +%s%3N | paste -sd' '
}

approved_run() { # PERSON COMMAND: prints how many milliseconds the run took
  local span
  span=$(approved_span "$@") || exit
  echo $((${span#* } - ${span% *}))
}

# Prints for each step of the last run its milliseconds since the step before, and its title.
step_times() {
  jq -rs --slurpfile asked "$work/ask.json" '
    def ms: (.[:19] + "Z" | fromdate) * 1000 + ("0" + .[19:-1] | tonumber * 1000 | floor);
    first($asked[] | select(.kind == "plan")).steps as $steps
    | [first(.[] | select(.kind == "run")), (.[] | select(.kind == "step" and .state == "verified"))] as $ends
    | range(1; $ends | length)
    | "\(($ends[.].at | ms) - ($ends[. - 1].at | ms)) \($steps[$ends[.].step - 1].title)"' "$work/run.json"
}

slowest_steps() {
  printf "| Quorate's slowest steps | mean ms |\n|---|---|\n"
  awk -v rounds="$rounds" '{ took = $1; $1 = ""; sum[$0] += took } END { for (title in sum) print int(sum[title] / rounds) title }' "$work/steps" \
    | sort -rn | sed -n '1,10s/\([0-9]*\) \(.*\)/| \2 | \1 |/p'
}

await() { # COMMAND...: retries until it succeeds, for at most five minutes
  local end=$((SECONDS + 300))
  until "$@"; do
    ((SECONDS < end)) || stop 1 "waited in vain: $*"
    sleep 0.05
  done
}

# Writes the wiki page's drop-in for a member that joins the others in this list.
restore_drop_in() { # HOST NAME INITIAL-CLUSTER
  put_drop_in "$1" 99-restore <<END
[Service]
Environment="ETCD_DISCOVERY="
Environment="ETCD_NAME=$2"
Environment="ETCD_INITIAL_CLUSTER=$3"
Environment="ETCD_INITIAL_CLUSTER_STATE=existing"
END
}

put_drop_in() { # HOST NAME, its text on stdin
  on "$1" "sudo mkdir -p /run/systemd/system/etcd2.service.d && sudo tee /run/systemd/system/etcd2.service.d/$2.conf >/dev/null && sudo systemctl daemon-reload"
}

remove_drop_in() { # HOST NAME
  on "$1" "sudo rm /run/systemd/system/etcd2.service.d/$2.conf && sudo systemctl daemon-reload"
}

trial() { # ROUND WAY
  local took
  took=$("$2")
  [[ $took =~ ^[0-9]+$ ]] || stop 1 "$2 took no time: $took"
  echo "$2 $took" >>"$work/trials"
  echo "round $1  $2  $took ms  load $(cut -d' ' -f1 /proc/loadavg)" >&2
}

all_of() { awk -v way="$1" '$1 == way { print $2 }' "$work/trials"; } # WAY

median() { sort -n | awk '{ v[NR] = $1 } END { print v[int((NR + 1) / 2)] }'; }

times() { awk -v a="$1" -v b="$2" 'BEGIN { printf "%.2f", a / b }'; } # A B: the ratio A / B

table() { # WAY...: in Markdown
  local way
  [[ $markdown == yes ]] || return 0
  printf '| way | median of %d, ms | all, ms |\n|---|---|---|\n' "$rounds"
  for way; do
    printf '| %s | %s | %s |\n' "$way" "$(all_of "$way" | median)" "$(all_of "$way" | paste -sd' ')"
  done
}
