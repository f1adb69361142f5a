# shellcheck shell=bash
# Many keys and many snapshots, for an aged bot. It needs Go, curl and jq, and the variables `root` and `work`.
#   fill_keys 127.0.0.1:2379 495000     writes keys with values of 100 bytes under /created/
#   make_gap 127.0.0.1:2379             deletes 100 of them, and compacts. Call it while the bot is stopped, after its
#                                       first snapshot: `changes /created/` must then compare all keys
#   age_snapshots "$work/snapshots/lab" 2500
#                                       adds snapshots of repairs, one for every three hours before the folder's newest

fill_keys() { # HOST:PORT KEYS [BYTES=100]
  [[ -x $work/load ]] || (cd "$root/deploy/bench/large.d/load" && go build -buildvcs=false -o "$work/load")
  "$work/load" create "$1" "$2" 100 "${3:-100}"
}

call_kv() { curl -sSf -m 120 --noproxy '*' "http://$1/v3/kv/$2" -d "$3"; } # HOST:PORT METHOD JSON

make_gap() { # HOST:PORT
  local revision
  call_kv "$1" deleterange "$(jq -n --arg key "$(printf /created/%019d 0)" '{key: "\($key)00", range_end: "\($key):"} | map_values(@base64)')" >/dev/null
  # etcd keeps the changes of the revision at which it compacts, so two more follow the deletion.
  call_kv "$1" put '{"key": "Z2Fw"}' >/dev/null
  revision=$(call_kv "$1" put '{"key": "Z2Fw"}' | jq .header.revision)
  call_kv "$1" compaction "{\"revision\": $revision, \"physical\": true}" >/dev/null
}

# They are hard links to one snapshot, which should have had its restore test, and each has a note of its own.
age_snapshots() { # FOLDER COUNT
  local models=("$1"/*.db) model note newest number time name
  model=${models[-1]}
  note=$(grep -vE '^(time|maker|purpose|series(\.number)?|copy)=' "$model.properties")
  newest=$(date -d "$(sed -n 's/^time=//p' "$model.properties")" +%s)
  for ((number = 1; number <= $2; number++)); do
    TZ=UTC printf -v time '%(%FT%TZ)T' $((newest - number * 3 * 3600))
    name=$1/${1##*/}-${time//[-:]/}.db
    ln "$model" "$name"
    printf '%s\ntime=%s\nmaker=PLAN\npurpose=BEFORE_REPAIR\n' "$note" "$time" >"$name.properties"
  done
}
