# shellcheck shell=bash
# A client of etcd's HTTP gateway, and etcd's authentication. The client has its own address, so it still reaches a
# member that is hidden from the bot.

password_file() { echo "$state/etcd-password"; }

draw_password() { (umask 077 && random_hex 12 >"$(password_file)"); }

enable_authentication() {
  {
    etcdctl_in_host 1 user add "root:$(<"$(password_file)")" && etcdctl_in_host 1 user grant-role root root && etcdctl_in_host 1 auth enable
  } >"$state/auth.log" 2>&1 || fail "etcd's authentication could not be enabled: $(tail -n 1 "$state/auth.log")"
  rm "$state/auth.log"
}

# Prints the lines of a curl configuration that every request needs.
client_settings() { # SECONDS [TOKEN]
  printf '%s\n' silent no-buffer 'noproxy = "*"' "interface = $client_address" "max-time = $1"
  ! has_tls || printf '%s\n' "cacert = $state/ca.pem" "cert = $state/client.pem" "key = $state/client.key"
  [[ -z ${2:-} ]] || echo "header = \"Authorization: $2\""
}

client_url_of() { echo "$(scheme)://$(address_of_member "$1"):2379"; }

gateway_of() { if etcd_is_from 4; then echo "$(client_url_of "$1")/v3"; else echo "$(client_url_of "$1")/v3alpha"; fi; }

# Prints nothing if the member wants no login, or takes none now.
token_from() { # HOST
  has_auth || return 0
  { client_settings 3; echo "data = {\"name\":\"root\",\"password\":\"$(<"$(password_file)")\"}"; } \
    | curl --config - "$(gateway_of "$1")/auth/authenticate" | sed -n 's/.*"token": *"\([^"]*\)".*/\1/p' || true
}

call_member() { # HOST PATH JSON [SECONDS]
  client_settings "${4:-5}" "$(token_from "$1")" | curl --config - --fail --data "$3" "$(gateway_of "$1")/$2"
}
