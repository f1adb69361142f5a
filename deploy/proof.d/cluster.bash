# shellcheck shell=bash
# The cluster under test: three lab members with a static member list, and writers that log what was acknowledged.

members=(1 2 3)
data=/var/lib/etcd2

address() { echo "10.0.1.$1"; }

as_root() { on "$(address "$1")" sudo sh -s; } # MEMBER, with the script on stdin; returns the exit code of its last line

on_all() { # FUNCTION: runs it for all members in parallel
  local member processes=()
  for member in "${members[@]}"; do
    "$1" "$member" &
    processes+=($!)
  done
  for member in "${processes[@]}"; do wait "$member" || stop 1 "$1 failed on a member"; done
}

# Reuses the hosts, which is cheaper than booting new ones.
new_cluster() {
  on_all empty_member
  on_all start_member
  await_healthy
}

empty_member() {
  as_root "$1" <<END
systemctl kill --signal=KILL etcd2 2>/dev/null; systemctl stop etcd2 2>/dev/null
rm -rf /run/systemd/system/etcd2.service* /run/systemd/system.control /run/quorate-settings
systemctl --quiet --no-reload enable etcd2
find $data -mindepth 1 -delete
systemctl daemon-reload
systemctl reset-failed etcd2 2>/dev/null || true
END
}

start_member() { as_root "$1" <<<'systemctl start --no-block etcd2'; }

stop_member() { as_root "$1" <<<'systemctl stop etcd2'; }

await_healthy() {
  local member
  for member in "${members[@]}"; do await is_healthy "$(address "$member")"; done
}

# Deletes what the bot knows of the previous round's data. A new bot starts up during the first writes.
prepare_bot() {
  rm -f "$lab"/snapshots/lab/* "$lab"/seen/*
  [[ -z $bot ]] || return 0
  rm -f "$lab"/quorate.db*
  : >"$work/bot.log"
  # Nothing is timed here, so the bot needs neither its warm-up nor Java's second compiler.
  QUORATE_JAVA_OPTIONS="-Dquorate.cold=true -XX:TieredStopAtLevel=1 ${QUORATE_JAVA_OPTIONS:-}" \
    "$root/deploy/quorate" serve --config "$lab/quorate.yaml" >"$work/bot.log" 2>&1 &
  bot=$!
}

end_bot() {
  [[ -z $bot ]] || { kill "$bot" 2>/dev/null && wait "$bot" 2>/dev/null; } || true
  bot=''
}

# ---- writes; each has a unique name, which is also its value

most_writes=3000

# Names have nine letters, which become exactly twelve in base64, without padding.
write_requests() {
  local member
  for member in "${members[@]}"; do
    seq -f "w$member-%06.0f" "$most_writes" >"$work/names.$member"
    tr -d '\n' <"$work/names.$member" | base64 --wrap=12 | awk -v url="http://$(address "$member"):2379/v3/kv/put" '
      NR > 1 { print "next" }
      {
        print "url = " url
        printf "data = \"{\\\"key\\\":\\\"%s\\\",\\\"value\\\":\\\"%s\\\"}\"\n", $0, $0
        print "output = /dev/null\nnoproxy = \"*\"\nmax-time = 10\nwrite-out = \"%{http_code}\\n\""
      }' >"$work/requests.$member"
  done
}

# Writes sequentially through this member until COUNT are done or nobody answers. Each writer resumes after its last write.
write_through() { # MEMBER COUNT
  local begun from=1
  begun=$(cat "$here/begun.$1" 2>/dev/null || echo 0)
  from=$((begun + 1))
  echo $((begun + $2)) >"$here/begun.$1"
  # Each request takes seven lines; the first request has no `next`.
  { sed -n "$(((from - 1) * 7 + 1)),$(((begun + $2) * 7 - 1))p" "$work/requests.$1" | curl --silent --fail-early --config - || true; } >"$here/codes.$1"
  sed -n "$from,$((begun + $2))p" "$work/names.$1" | paste - "$here/codes.$1" | awk '$2 == 200 { print $1 }' >>"$here/acknowledged.$1"
}

write_through_all() { # COUNT for each writer
  local member writers=()
  for member in "${members[@]}"; do
    write_through "$member" "$1" &
    writers+=($!)
  done
  wait "${writers[@]}"
}

acknowledged() { sort "$here"/acknowledged.*; }

# Asks only this member.
names_served_by() { # MEMBER
  curl --silent --fail --max-time 5 --noproxy '*' --data '{"key":"AA==","range_end":"AA==","serializable":true,"keys_only":true}' \
    "http://$(address "$1"):2379/v3/kv/range" | jq -r '.kvs[]?.key | @base64d' | sort
}

# A write that no member serves may still be on a disk. Names appear literally in the log and in the database.
names_on_disk() { # MEMBER
  as_root "$1" <<END
cd $data/member 2>/dev/null && cat wal/*.wal snap/db 2>/dev/null | tr -d '\0' | grep --text --only-matching 'w[1-3]-[0-9]\{6\}' | sort -u
true
END
}
