# shellcheck shell=bash
# What the benchmarks add to a story: rounds, alternately by hand and by Quorate, and the tables of their times.

# shellcheck source=deploy/testbed/story.bash
source "$(dirname "${BASH_SOURCE[0]}")/../testbed/story.bash"

# The work by hand is timed, so it notices a change at once. Large databases take long.
poll_seconds=0.05
wait_seconds=300
run_seconds=3600
# Each benchmark turns on only what it measures, so that its figures stay comparable between releases.
is_as_shipped=no

rounds=5
markdown=no
usage='[ROUNDS=5] [--markdown]'

take_argument() { # ARGUMENT
  case $1 in
    --markdown) markdown=yes ;;
    [1-9] | [1-9][0-9]) rounds=$1 ;;
    *) stop 2 "usage: $0 $usage" ;;
  esac
}

begin_benchmark() { # CHOICES of the lab
  prepare_machine
  begin_story
  boot_lab --discovery "$@"
}

is_healthy() { curl -fsm 2 "http://$1:2379/health" | grep -q true; }

# Prints for each step of the last run its milliseconds since the step before, and its title.
step_times() {
  jq -rs --slurpfile card "$work/card.json" '
    def ms: (.[:19] + "Z" | fromdate) * 1000 + ("0" + .[19:-1] | tonumber * 1000 | floor);
    $card[0].steps as $steps
    | [first(.[] | select(.kind == "run")), (.[] | select(.kind == "step" and .state == "verified"))] as $ends
    | range(1; $ends | length)
    | "\(($ends[.].at | ms) - ($ends[. - 1].at | ms)) \($steps[$ends[.].step - 1].title)"' "$work/answer.json"
}

slowest_steps() {
  printf "| Quorate's slowest steps | mean ms |\n|---|---|\n"
  awk -v rounds="$rounds" '{ took = $1; $1 = ""; sum[$0] += took } END { for (title in sum) print int(sum[title] / rounds) title }' "$work/steps" \
    | sort -rn | sed -n '1,10s/\([0-9]*\) \(.*\)/| \2 | \1 |/p'
}

patiently() { # COMMAND...: retries until it succeeds, for at most an hour. Its last output is in $work/printed
  poll_seconds=0.2 await_at_most 3600 quietly "$@" || stop 1 "waited in vain: $*: $(<"$work/printed")"
}

quietly() { "$@" >"$work/printed" 2>&1; } # COMMAND...

most_memory() { awk '/^VmHWM/ { print int($2 / 1024) }' "/proc/$bot/status"; }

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

time_round() { # ROUND WAY
  local took
  took=$("$2")
  [[ $took =~ ^[0-9]+$ ]] || stop 1 "$2 took no time: $took"
  echo "$2 $took" >>"$work/times"
  echo "round $1  $2  $took ms  load $(cut -d' ' -f1 /proc/loadavg)" >&2
}

all_of() { awk -v way="$1" '$1 == way { print $2 }' "$work/times"; } # WAY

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
