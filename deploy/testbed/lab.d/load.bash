# shellcheck shell=bash
# Clients that write through every member. Each acknowledged write is logged outside the cluster as: KEY REVISION HOST.
# For a v2 key, REVISION is its modifiedIndex.
# A story that loses writes by design lists their keys in the file given-up.

load_batch=15
# An hour at five writes a second.
load_batches=1200
load_seconds=3600

load_log() { echo "$state/acknowledged"; }

lab_load() { # start | stop | run | burst COUNT [HOST] | check [--skip-down] | served
  need_lab
  case $1 in
    start) need_arguments 'load start' 0 0 $(($# - 1)); start_load ;;
    stop) need_arguments 'load stop' 0 0 $(($# - 1)); kill_cgroup load ;;
    run) need_arguments 'load run' 0 0 $(($# - 1)); through "$(writable_hosts)" keep_writing ;;
    burst) need_arguments 'load burst' 1 2 $(($# - 1)); write_burst "${@:2}" ;;
    check) need_arguments 'load check' 0 1 $(($# - 1)); check_load "${@:2}" ;;
    served) need_arguments 'load served' 0 0 $(($# - 1)); list_served ;;
    *) refuse "deploy/lab load does not know '$1'; it knows start, stop, run, burst, check and served" ;;
  esac
}

start_load() {
  touch "$(load_log)"
  has_processes load || launch load "$state/load.log" "$here/lab" load run
  await has_processes load || fail "The load does not start; see $state/load.log"
  say "clients write through all members; what etcd acknowledged is in $(load_log)"
}

# Spare hosts too, because they may become members. A proxy does not speak v3.
writable_hosts() {
  local host
  for host in $(all_hosts); do if has_v2_keys || ! is_proxy "$host"; then echo "$host"; fi; done
}

keys_api_of() { if has_v2_keys; then echo "$(client_url_of "$1")/v2/keys"; else gateway_of "$1"; fi; } # HOST

through() { # HOSTS FUNCTION [ARGUMENT...]: for all of them at the same time
  local host writers=()
  for host in $1; do
    "$2" "$host" "${@:3}" &
    writers+=($!)
  done
  for host in "${writers[@]}"; do wait "$host"; done
}

write_burst() { # COUNT [HOST]
  [[ $1 =~ ^[1-9][0-9]{0,3}$ ]] || refuse "deploy/lab load burst takes a number of writes from 1 to 9999, not '$1'."
  local hosts
  if (($# == 2)); then hosts=$(member_number "$2"); else hosts=$(writable_hosts); fi
  touch "$(load_log)"
  through "$hosts" burst_through "$1"
}

burst_through() { # HOST COUNT
  local settings gateway newest wants_login
  gateway=$(keys_api_of "$1")
  settings=$(client_settings 10 "$(token_from "$1")")
  log_answers "$1" < <(put_requests "b$1" "$2" | send)
}

# One curl sends a whole batch over one connection. The writers take turns to compact.
keep_writing() { # HOST
  local settings gateway batch newest='' wants_login=yes pace=() began
  gateway=$(keys_api_of "$1")
  # An older curl cannot pace requests, and sends each batch at once.
  ! curl --rate 6/s --version >/dev/null 2>&1 || pace=(--rate 6/s)
  for ((batch = 0; batch < load_batches && SECONDS < load_seconds; )); do
    # A restored etcd does not refuse a token of the old cluster, but waits for the Raft index that it names.
    [[ $wants_login == no && -n $newest ]] || settings=$(client_settings 3 "$(token_from "$1")")
    began=$SECONDS
    log_answers "$1" < <({
      has_v2_keys || [[ -z $newest ]] || (((batch + $1) % 3)) || request - kv/compaction "{\"revision\":$newest}"
      put_requests "w$1" "$load_batch"
      has_v2_keys || lease_requests "$1"
    } | send "${pace[@]}")
    [[ -z $newest ]] || batch=$((batch + 1))
    if [[ -n $newest && ${#pace[@]} == 0 ]]; then sleep 3; elif ((SECONDS - began < 2)); then sleep 1; fi
  done
}

# Prints a part of curl's configuration. The answer is followed by a line with its status and the key to log, or `-`.
request() { # KEY PATH JSON
  printf 'next\n%s\nurl = %s\ndata = %s\nwrite-out = "%%{stderr}\\nanswered %%{http_code} %s\\n"\n' "$settings" "$gateway/$2" "$3" "$1"
}

# A key is also its own value, and is never used twice. Its 24 letters are 32 in base64, without padding.
put_requests() { # WRITER COUNT
  local now=${EPOCHREALTIME/[.,]/} keys=() at coded
  for ((at = 0; at < $2; at++)); do keys+=("load/$1/$((now + at))"); done
  if has_v2_keys; then v2_requests "${keys[@]}"; return; fi
  at=0
  for coded in $(printf %s "${keys[@]}" | base64 --wrap=32); do
    request "${keys[at++]}" kv/put "{\"key\":\"$coded\",\"value\":\"$coded\"}"
  done
}

# Nobody renews the lease, so etcd deletes its key.
lease_requests() { # HOST
  local lease=$1${EPOCHREALTIME/[.,]/}
  request - lease/grant "{\"ID\":\"$lease\",\"TTL\":4}"
  request - kv/put "{\"key\":\"$(printf %s "leased/$lease" | base64)\",\"lease\":\"$lease\"}"
}

send() { tail -n +2 | curl --fail-early "$@" --config - 2>&1 || true; }

# Sets `newest` to the last acknowledged revision, and `wants_login`.
log_answers() { # HOST
  local line body='' log
  log=$(load_log)
  newest='' wants_login=no
  while IFS= read -r line; do
    if [[ $line != 'answered '* ]]; then
      body+=$line
      continue
    fi
    if [[ $line == 'answered '20[01]' '*load/* && $body =~ \"(revision|modifiedIndex)\":\ *\"?([0-9]+) ]]; then
      newest=${BASH_REMATCH[2]}
      echo "${line##* } $newest $1" >>"$log"
    elif [[ $body == *@(auth|user name)* ]]; then
      wants_login=yes
      break
    fi
    body=''
  done
}

# The check of acknowledged writes: true when each member has every logged write, under the revision that was acknowledged.
check_load() { # [--skip-down]
  [[ ${1:---skip-down} == --skip-down ]] || refuse "deploy/lab load check takes --skip-down or nothing, not '$1'."
  [[ -s $(load_log) ]] || fail "No write is logged yet; start the clients: deploy/lab load start"
  local owed members host lacking checked=() code=0
  touch "$state/given-up"
  owed=$(awk 'FILENAME == ARGV[1] { gone[$1]; next } !($1 in gone) { print $1, $2 }' "$state/given-up" "$(load_log)" | sort)
  [[ -n $owed ]] || fail "Every logged write was given up, so there is nothing to look for."
  if ! members=$(listed_members); then
    (($# > 0)) || fail "No host lists the members; see deploy/lab status"
    members=$(writable_hosts)
  fi
  for host in $members; do
    if has_owed_writes "$host" || catches_up "$host" "$@"; then
      checked+=("$host")
      say "$(label_of_member "$host"): has all $(wc -l <<<"$owed") acknowledged writes"
    elif (($# > 0)) && { [[ $lacking == "$silent" ]] || ! is_unharmed "$host"; }; then
      say "$(label_of_member "$host"): NOT CHECKED, it is down or broken"
    else
      say "$(label_of_member "$host"): $lacking"
      code=1
    fi
  done
  ((${#checked[@]} > 0 || code > 0)) || fail "No member can be read, so the acknowledged writes are not checked."
  ! has_v2_keys || compare_v2_keys "${checked[@]}" || code=1
  return "$code"
}

# A member may be behind. Once it has served a linearizable read, what it still lacks is lost.
catches_up() { # HOST [--skip-down]
  [[ $# == 1 || $lacking != "$silent" ]] && is_unharmed "$1" && await has_owed_writes_or_is_current "$1" && has_owed_writes "$1"
}

has_owed_writes_or_is_current() { # HOST
  has_owed_writes "$1" || if has_v2_keys; then serves_v2 "$1"; else etcdctl_in_host "$1" get load >/dev/null 2>&1; fi
}

# Prints the hosts that a member's peer URL or client URL names. A fault may have spoiled one of the two.
listed_members() {
  local host list
  for host in $(writable_hosts); do
    list=$(if has_v2_keys; then call_v2 "$host" members 2 --fail; else etcdctl_in_host "$host" --command-timeout=2s member list; fi 2>/dev/null) || continue
    grep -oE "//(node|$subnet\.)[1-9]:" <<<"$list" | sed 's/.*\(.\):/\1/' | sort -u
    return
  done
  return 1
}

silent='does not answer'

# Reads the member's own copy. Sets `lacking`.
has_owed_writes() { # HOST
  local held missing
  lacking=$silent
  held=$(if has_v2_keys; then v2_writes_of "$1"; else v3_writes_of "$1"; fi) || return 1
  missing=$(sort <<<"$held" | comm -13 - <(echo "$owed"))
  lacking="lacks $(wc -l <<<"$missing") of $(wc -l <<<"$owed") acknowledged writes, such as ${missing%% *}"
  [[ -z $missing ]]
}

v3_writes_of() { # HOST: prints KEY REVISION
  etcdctl_in_host "$1" get load/ --prefix --consistency=s --write-out=fields 2>/dev/null | tr -d '"' \
    | awk '$1 == "Key" { key = $3 } $1 == "ModRevision" { revision = $3 } $1 == "Value" && $3 == key { print key, revision }'
}
