# shellcheck shell=bash disable=SC2154  # check_load has `owed`
# Writes and reads keys through the v2 API, for etcd 2 and for --v2-keys.

# A listing leaves out every name that begins with an underscore, so this directory has to be asked for.
hidden_directory=_coreos.com

call_v2() { client_settings "$3" | curl --config - "${@:4}" "$(client_url_of "$1")/v2/$2"; } # HOST PATH SECONDS [OPTION...]

serves_v2() { [[ $(call_v2 "$1" 'keys/?quorum=true' 1) == *'"action"'* ]]; } # HOST

etcdctl_v2() { # ARGUMENT...
  local host
  host=$(host_once_healthy) || exit
  over_v2=yes etcdctl_in_host "$host" "--timeout=${wait_seconds}s" "--total-timeout=${wait_seconds}s" "$@" || exit 1
}

# Of each batch, one key is hidden, one is an empty directory, and one has a TTL of a day.
v2_requests() { # KEY...
  local key at=0
  for key; do
    case $((at++ % load_batch)) in
      1) request "$hidden_directory/$key"{,} "value=$hidden_directory/$key" ;;
      2) request "$key-dir"{,} dir=true ;;
      3) request "$key-ttl"{,} "value=$key-ttl&ttl=86400" ;;
      *) request "$key"{,} "value=$key" ;;
    esac
    echo 'request = PUT'
  done
}

# Prints the JSON of each key and each empty directory in the member's own copy, without the seconds that remain of a TTL.
v2_keys_of() { # HOST
  local directory listing string='"([^"\\]|\\.)*"'
  # A proxy would answer with the keys of another host.
  listens_for_peers "$1" || return
  for directory in '' "$hidden_directory"; do
    listing=$(call_v2 "$1" "keys/$directory?recursive=true" 10) || return
    [[ $listing == '{"action":"get"'* || $listing == '{"errorCode":100,'* ]] || return
    { LC_ALL=C grep -oE "\{\"key\":$string(,\"[a-zA-Z]+\":($string|[a-z0-9]+))*\}" <<<"$listing" || true; } | sed -E 's/,"ttl":[0-9]+//' | sort
  done
}

# Prints KEY INDEX for each key that is as `v2_requests` has written it.
v2_writes_of() { # HOST
  v2_keys_of "$1" | sed -nE -e 's/^\{"key":"\/([^"]*[0-9])","value":"\1","modifiedIndex":([0-9]+),.*/\1 \2/p' \
    -e 's/^\{"key":"\/([^"]*-dir)","dir":true,"modifiedIndex":([0-9]+),.*/\1 \2/p' \
    -e 's/^\{"key":"\/([^"]*-ttl)","value":"\1","expiration":"[^"]*","modifiedIndex":([0-9]+),.*/\1 \2/p'
}

# While clients write, the members agree only up to the last write that each was found to have.
compare_v2_keys() { # HOST...
  local host last='' differing code=0
  ! has_processes load || last=$(cut -d' ' -f2 <<<"$owed" | sort -n | tail -n 1)
  for host in "${@:2}"; do
    # A write that nobody has acknowledged may still be on its way.
    await_at_most 5 have_same_v2_keys "$1" "$host" "$last" && continue
    say "$(label_of_member "$1") and $(label_of_member "$host"): $differing"
    code=1
  done
  return "$code"
}

# Sets `differing`.
have_same_v2_keys() { # HOST HOST LAST-INDEX
  local one other odd
  differing="one $silent"
  one=$(v2_keys_of "$1") && other=$(v2_keys_of "$2") || return
  odd=$(printf '%s\n' "$one" "$other" | sort | uniq -u | awk -F'"modifiedIndex":' -v last="$3" 'last == "" || $NF + 0 <= last + 0')
  differing="their keys differ, as in ${odd%%$'\n'*}"
  [[ -z $odd ]]
}
