# warnings.sh UNIT CONTAINER: a sample of what etcd has logged as a warning or worse in the last hour. Changes nothing.
# The arguments are those of examine.sh. Logs are read from the newest line back, for a limited time and number of lines.
PATH=/usr/sbin:/usr/bin:/sbin:/bin:/usr/local/bin:/opt/bin; export PATH
LC_ALL=C; export LC_ALL
set -u
unit=$1 container=$2 max_lines=200000
since=$(($(date +%s) - 3600))

say() { printf '%s\0' "$@"; }

# A log that was not read to its end is reported through descriptor 3, past any pipe.
exec 3>&1
in_time() { timeout -k 0.2 "$@" 3>&- || say partial yes >&3; }

# Prints COUNT LINE for the lines whose text begins after WORDS words. A line stands for COUNT lines of its kind, so that
# a flood of one kind hides no other. The newest 30 of a kind differ in their ten seconds, their caller or their peer.
# Long lines are cut as in examine.sh. Starts, stops and removals have the count 0.
# With LEVELED, the journal has chosen the lines, whose text has no level.
sample() { # WORDS [LEVELED]
  head -n "$max_lines" | tr -d '\000' | awk -v words="$1" -v leveled="${2:-}" \
    -v utc="$(date -u -d "@$since" +%Y-%m-%dT%H:%M:%S)" -v zoned="$(date -d "@$since" +%Y-%m-%dT%H:%M:%S)" '
    function part(pattern) { return match(text, pattern) ? substr(text, RSTART, RLENGTH) : "" }
    function keep(count, most) {
      if (length($0) > most) { $0 = substr($0, 1, most); sub(/[^ ,]*$/, "") }
      kept[++n] = $0; counts[n] = count; bytes += length($0)
    }
    /^[ \t]/ || ($1 ~ /T/ && $1 < ($1 ~ /Z$/ ? utc : zoned)) { next }
    !leveled && /received (terminated )?signal|Running: |etcd Version: |configuring peer listeners|ready to serve client requests|serving client traffic|[^e]starting (local )?member|removed member [0-9a-f]|"removed member"|\tremoved member\t/ {
      if (marks++ < 200) keep(0, 400)
      next
    }
    !leveled && !/"level":"(warn|error|fatal|d?panic)"|\t(warn|error|fatal|d?panic)\t| [WEC] \| |: (panic|fatal error): | [FP] (panic|fatal error): |Z (panic|fatal error): / { next }
    leveled && /"level":"/ { next }
    {
      text = $0; for (i = 0; i < words; i++) sub(/^[^ ]* ?/, "", text)
      kind = part("\"msg\":\"[^\"]*") part("\t[^\t]*\t[{]")
      if (kind == "") { kind = text; sub(/request ".*"/, "", kind) }
      kind = kind part("\"took\": ?\"[^\"]*") part("\"error\": ?\".*")
      sub(/"stacktrace".*/, "", kind); gsub(/[0-9a-f]*[0-9][0-9a-f]*/, "", kind); kind = substr(kind, 1, 200)
      moment = $1; sub(/[0-9]\..*/, "", moment)
      caller = part("(remote-addr\": ?|from )\"[^\"]*:"); key = kind moment caller part("peer-id\": ?\"[^\"]*")
      if (key in at) counts[at[key]]++
      else if (samples[kind] + 0 < (bytes < 150000 ? 30 : 1) && bytes < 220000) { keep(1, 1200); samples[kind]++; at[key] = last[kind] = n }
      else if (kind in last) counts[last[kind]]++
    }
    END { for (i = n; i > 0; i--) print counts[i], kept[i] }'
}

journal() { in_time 2 journalctl --quiet --no-pager --all --output=short-unix --reverse --since="@$since" --unit="$unit" "$@" 2>/dev/null; }

# kubelet keeps a file for each container, and rotates a large one.
pod_logs() {
  say container "$(ls -t /var/log/pods/kube-system_etcd-*/etcd/*.log* 2>/dev/null | grep -v '\.gz$' | head -n 4 |
    while IFS= read -r file; do in_time 0.5 tac -- "$file" 2>/dev/null; done | sample 3)"
}

# An engine prints the oldest line first, so it gets few enough lines to reach the newest in time.
container_log() {
  engine=${container%% *} name=${container#* }
  [ "$name" != "$engine" ] ||
    name=$(in_time 1 "$engine" ps --all --format '{{.ID}} {{.Image}}' 2>/dev/null | awk '$2 ~ /(^|\/)etcd([:@]|$)/ { print $1; exit }')
  [ -z "$name" ] || say container "$(in_time 2 "$engine" logs --timestamps --since "$since" --tail 20000 "$name" 2>&1 | tac | sample 1)"
}

case $unit:$container in
  kubelet.service:* | :) pod_logs ;;
  :*) container_log ;;
  *)
    own=$(journal | sample 3)
    say journal "$own" journal "$(journal --priority=warning | sample 3 leveled)"
    # With the journal as its log driver, a container's lines are there already.
    case $own in *'"caller":"'*) ;; *) [ -z "$container" ] || container_log ;; esac
    ;;
esac
say ended yes
