# read-certificates.sh [KIND A B C]...: reads certificates, and calls etcd's ports from this host. Changes nothing, and prints
# no key. Prints pairs of NUL-ended texts, as look.sh does. Each group of four words gets a part that begins with `part KIND A`.
PATH=/usr/sbin:/usr/bin:/sbin:/bin:/usr/local/bin:/opt/bin:/snap/bin; export PATH
LC_ALL=C; export LC_ALL
set -u
say() { printf '%s\0' "$@"; }
has() { command -v "$1" >/dev/null; }
certificates() { sed -n '/-----BEGIN CERTIFICATE-----/,/-----END CERTIFICATE-----/p' | head -c "$1"; } # MOST-BYTES
read_file() { [ ! -f "$1" ] || say certificates "$(certificates "$2" <"$1")"; } # FILE MOST-BYTES
read_kubeconfig() {
  [ ! -f "$1" ] || say certificates "$(sed -n 's/^ *client-certificate-data: *//p; T; q' -- "$1" | base64 -d 2>/dev/null | certificates 16384)"
}
sum() { [ ! -f "$1" ] || sha256sum <"$1"; }
read_staged() { [ ! -e "$1.new" ] || [ "$(sum "$1.new")" = "$(sum "$1")" ] || say yes ''; }
read_links() { link=$(foreign_links "$(walk "$1")" | head -n 1); [ -z "$link" ] || [ ! -e "$1" ] || say foreign "$link"; }
# The certificates that renewals have kept beside a file, the newest three.
read_kept() { # FILE MOST-BYTES
  (set +f; printf '%s\n' "$1".quorate-*Z) | tail -n 3 | while read -r kept; do
    [ ! -f "$kept" ] || say kept "$kept" certificates "$(certificates "$2" <"$kept")"
  done
}
read_exists() { [ ! -e "$1" ] || say yes ''; }
read_program() { ! has "$1" || say yes ''; }
read_busy() { [ ! -d "$1" ] || flock --shared --nonblock "$1" true || say yes ''; }

# Makes a new connection, and does not judge the server's certificate. The server's verdict on ours may come after the
# handshake, so only an answer proves that it took it. A peer port hangs up seconds after a proper request, so without
# a path it gets one that lacks its Host.
read_call() { # HOST:PORT[/PATH] CERTIFICATE KEY
  has openssl || return 0
  case $1 in */*) request="/${1#*/} HTTP/1.0" ;; *) request='/ HTTP/1.1' ;; esac
  said=$(printf 'GET %s\r\n\r\n' "$request" |
    timeout -k 1 2 openssl s_client -ign_eof -connect "${1%%/*}" -cert "$2" -cert_chain "$2" -key "$3" -pass pass: 2>&1)
  say status $? certificates "$(printf '%s\n' "$said" | certificates 16384)"
  # The answer may begin in the middle of a line of openssl's own.
  say answer "$(printf '%s\n' "$said" | grep -aoE 'HTTP/1\.[01] [0-9]{3}|"health": ?"?[a-z]+' | head -c 500)"
}
# shellcheck disable=SC2016  # bash expands it
read_plain() { # HOST:PORT/PATH
  address=${1%%/*}
  ! has bash || say answer "$(timeout -k 1 2 bash -c 'exec 3<>"/dev/tcp/$0/$1" && printf "GET /%s HTTP/1.0\r\n\r\n" "$2" >&3 && cat <&3' \
    "$(echo "${address%:*}" | tr -d '[]')" "${address##*:}" "${1#*/}" 2>/dev/null | head -c 2000)"
}
read_etcdctl() { # 'URL CA' CERTIFICATE KEY
  has etcdctl || return 0
  timeout -k 1 3 env -i PATH="$PATH" ETCDCTL_API=3 etcdctl --endpoints="${1% *}" --cacert="${1#* }" --cert="$2" --key="$3" \
    --command-timeout=2s endpoint health >/dev/null 2>&1
  say status $?
}

say '' '' clock "$(date +%s)"
while [ $# -ge 4 ]; do
  say part "$1 $2"
  "read_$1" "$2" "$3" "$4" </dev/null
  shift 4
done
say part end
