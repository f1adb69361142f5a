# shellcheck shell=bash disable=SC2154  # story.bash has `root`, `state` and `work`
# The cluster, the bot, Prometheus and Alertmanager, a pager, somebody who reads the room, and somebody who reads the page.

bot_address=127.0.0.1:9390
prometheus_address=127.0.0.1:9090
alertmanager_address=127.0.0.1:9093
pager_address=127.0.0.1:9099
bot_ahead_seconds=2
faketime_files=()

fetch() { curl -sf -m "$wait_seconds" --noproxy '*' "$@"; }

set_stage() {
  tell "three hosts with etcd and a password, the bot, Prometheus and Alertmanager"
  boot_lab 3 --auth
  configure_bot
  start_pager
  start_alertmanager
  start_watching_bot
  start_prometheus
  await has 'count(up == 1) == 4 and on () quorate_cluster_state{cluster="lab", state="healthy"} == 1'
}

configure_bot() {
  local token
  for token in metrics alerts; do
    od -An -tx1 -N16 /dev/urandom | tr -d ' \n' | install -m 600 /dev/stdin "$work/$token-token"
  done
  cat >>"$state/quorate.yaml" <<YAML
http: {listen: "$bot_address", metrics-token-file: $work/metrics-token, alerts-token-file: $work/alerts-token}
alertmanager: {url: "http://$alertmanager_address", labels: {team: storage}}
heartbeat: {url: "http://$pager_address/heartbeat", every: 10s}
YAML
  # Only the time of day is shifted. With the library's fix for the monotonic clock, Java's timed waits would spin.
  install -m 700 /dev/stdin "$work/quorate-ahead" <<SH
#!/bin/sh
LD_PRELOAD='$(find_faketime)' FAKETIME=+$bot_ahead_seconds FAKETIME_DONT_FAKE_MONOTONIC=1 FAKETIME_FORCE_MONOTONIC_FIX=0 exec '$program' "\$@"
SH
}

# libfaketime leaves two files for each bot.
clean_up() { rm -f "${faketime_files[@]}"; }

start_watching_bot() {
  local before bots_time
  program=$work/quorate-ahead start_bot
  faketime_files+=("/dev/shm/faketime_shm_$bot" "/dev/shm/sem.faketime_sem_$bot")
  await fetch -o /dev/null "http://$bot_address/readyz"
  before=$EPOCHSECONDS
  bots_time=$(fetch -o /dev/null -D - "http://$bot_address/readyz" | sed -n 's/^date: \(.*\)\r/\1/Ip')
  (($(date -d "$bots_time" +%s) >= before + bot_ahead_seconds)) || wrong "the bot's clock is not ahead: $bots_time"
  listen
  sign_in
}

# Stands for PagerDuty and for a dead man's switch. It keeps each request as one line: its path, and its body.
# While the file check-deleted exists, it answers as Healthchecks.io does for an unknown check.
start_pager() {
  : >"$work/pager.log"
  perl -MIO::Socket::INET -e '$| = 1; $server = IO::Socket::INET->new(LocalAddr => shift, Listen => 9, ReuseAddr => 1) or die $!;
    while ($call = $server->accept) {
      ($path) = <$call> =~ / (\S+)/ or next;
      ($length, $body) = (0, "");
      while (<$call>) { last unless /\S/; $length = $1 if /^content-length: (\d+)/i }
      read $call, $body, $length;
      print "$path ", $body =~ tr/\n//dr, "\n";
      print $call "HTTP/1.1 200 OK\r\nConnection: close\r\n\r\n", -e $ARGV[0] ? "OK (not found)" : "OK";
      close $call }' "$pager_address" "$work/check-deleted" >>"$work/pager.log" &
}

# Prints each alert that a receiver was sent, with the key by which a pager tells one page from another.
# shellcheck disable=SC2120  # night names other receivers
pages() { sed -n "s|^/${1:-pager} ||p" "$work/pager.log" | jq -cR 'fromjson? | .alerts[] + {groupKey}'; } # [RECEIVER]

is_paged() { [[ -n $(pages "${2:-pager}" | jq "select($1)") ]]; } # CONDITION for jq [RECEIVER]

heartbeats() { grep -c '^/heartbeat' "$work/pager.log" || true; }

manuals_route() { sed -n '/^route:$/,/^```$/ { /^    /p; }' "$root/docs/operating/incidents.md"; }

# The manual's route stands among the routes, the times and the inhibit rules that kube-prometheus has by default.
# `unhurried` gets the same route with the default group_interval, which outlasts the time between two outages.
# The bot gets every alert, also its own, and each again every 20 s. Neither must show in the room.
start_alertmanager() {
  cat >"$work/alertmanager.yaml" <<YAML
inhibit_rules:
  - {source_matchers: [severity = critical], target_matchers: [severity =~ warning|info], equal: [namespace, alertname]}
  - {source_matchers: [severity = warning], target_matchers: [severity = info], equal: [namespace, alertname]}
  - {source_matchers: [alertname = InfoInhibitor], target_matchers: [severity = info], equal: [namespace]}
route:
  receiver: nobody
  group_by: [namespace]
  group_wait: 30s
  group_interval: 5m
  repeat_interval: 12h
  routes:
    - {receiver: quorate, group_by: [alertname], group_wait: 2s, group_interval: 5s, repeat_interval: 20s, continue: true}
$(manuals_route | sed 's/receiver: pager/receiver: unhurried/; s/group_interval: .*/continue: true/')
$(manuals_route)
    - {receiver: nobody, matchers: [alertname = Watchdog]}
    - {receiver: nobody, matchers: [alertname = InfoInhibitor]}
    - {receiver: nobody, matchers: [severity = critical]}
receivers:
  - {name: nobody}
  - {name: pager, webhook_configs: [{url: "http://$pager_address/pager"}]}
  - {name: unhurried, webhook_configs: [{url: "http://$pager_address/unhurried"}]}
  - name: quorate
    webhook_configs:
      - url: http://$bot_address/alerts
        max_alerts: 200
        http_config: {authorization: {credentials_file: alerts-token}}
YAML
  # Debian's build reads its templates from /usr/share, and its package is only unpacked.
  # shellcheck disable=SC2016  # for the inner shell
  unshare --mount --propagation private sh -c 'mount --bind "${0%/bin/*}/share" /usr/share && exec "$0" "$@"' \
    "$("$root/deploy/tools/prometheus-binary" prometheus-alertmanager)" --config.file="$work/alertmanager.yaml" --storage.path="$work/alertmanager" \
    --web.listen-address=$alertmanager_address --cluster.listen-address= >"$work/alertmanager.log" 2>&1 &
  alertmanager=$!
  await fetch -o /dev/null "http://$alertmanager_address/-/ready"
}

# The rule waits for 30 s, so that the first message is the watch's own.
start_prometheus() {
  cat >"$work/etcd.rules.yaml" <<'YAML'
groups:
  - name: etcd
    rules:
      - {alert: EtcdServerDown, expr: 'up{job="etcd"} == 0', for: 30s, annotations: {summary: "{{ $labels.instance }} is down"}}
YAML
  cat >"$work/prometheus.yaml" <<YAML
global: {scrape_interval: 3s, evaluation_interval: 3s}
rule_files: [etcd.rules.yaml, "$root/deploy/monitoring/quorate.rules.yaml"]
alerting: {alertmanagers: [{static_configs: [{targets: ["$alertmanager_address"]}]}]}
scrape_configs:
  - job_name: quorate
    honor_labels: true
    authorization: {credentials_file: metrics-token}
    static_configs: [{targets: ["$bot_address"], labels: {cluster: monitoring}}]
  - {job_name: etcd, file_sd_configs: [{files: [etcd.json], refresh_interval: 3s}]}
YAML
  scrape_etcd_at /metrics
  "$("$root/deploy/tools/prometheus-binary" prometheus)" --config.file="$work/prometheus.yaml" --storage.tsdb.path="$work/prometheus" \
    --web.listen-address=$prometheus_address >"$work/prometheus.log" 2>&1 &
}

scrape_etcd_at() { # PATH
  jq -n --arg path "$1" '[{targets: [range(1; 4) | "10.0.1.\(.):2379"], labels: {__metrics_path__: $path}}]' >"$work/etcd.new"
  mv "$work/etcd.new" "$work/etcd.json"
}

has() { fetch "http://$prometheus_address/api/v1/query" --data-urlencode "query=$1" | grep -q '"value"'; } # QUERY

# Keeps all that is said in the room, as the console's socket sends it: only that has each message's id. Every Debian has Perl.
listen() {
  local known
  touch "$work/room.json"
  known=$(wc -l <"$work/room.json")
  perl -MIO::Socket::UNIX -e '$| = 1; $room = IO::Socket::UNIX->new(shift) or die $!; print $room shift, "\n"; print while <$room>' \
    "$state/chat.sock" '{"room": "ops", "as": "carol"}' >>"$work/room.json" &
  listener=$!
  await is_greeted "$known"
}

is_greeted() { [[ $(tail -n "+$(($1 + 1))" "$work/room.json") == *carol* ]]; } # LINES to pass over

# Prints the newest version of a message of the watch in one of these states. The last line may be half written.
told() { jq -cR --arg states "$1" 'fromjson? | select(.kind == "incident" and (.state | test($states)))' "$work/room.json" | tail -n 1; } # STATES

said() { [[ $(told "$1") =~ $2 ]]; } # STATES PATTERN

show() { told "$1" | jq -r .text | sed 's/^/    /'; } # STATES

messages_are() { # COUNT: so far; a message that changes is one
  local count
  kill -0 "$bot" "$listener" || wrong "the bot or the reader of the room has ended."
  count=$(jq -rR 'fromjson? | select(.kind == "incident") | .incident' "$work/room.json" | sort -u | wc -l)
  ((count == $1)) || wrong "the room has $count messages of the watch, not $1. The last: $(show .)"
}

sign_in() {
  local ticket
  ticket=$(chat --as alice -c page | sed -n 's/.*ticket=\([A-Za-z0-9_-]*\).*/\1/p')
  fetch -o /dev/null --cookie-jar "$work/cookies" --data "ticket=$ticket" "http://$bot_address/login" || wrong "alice cannot sign in to the page."
}

page() { fetch --cookie "$work/cookies" "http://$bot_address$1"; } # PATH

page_says() { [[ $(page "$1") == *"$2"* ]]; } # PATH TEXT
