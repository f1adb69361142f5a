# shellcheck shell=bash disable=SC2154
# Runs members as plain processes. Member N has the address 10.0.1.N, its data in /srv/N, and its log in N.log.

scheme=http members=1 serving='serving (insecure )?client'

make_certificates() (
  mkdir "$work/tls" && cd "$work/tls" || exit
  local ca key=(-newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes)
  for ca in ca other-ca; do openssl req -x509 "${key[@]}" -subj "/CN=$ca" -keyout $ca.key -out $ca.pem; done
  sign() { # NAME CA DAYS USAGES NAMES
    openssl req "${key[@]}" -subj "/CN=$1" -keyout "$1.key" | openssl x509 -req -CA "$2.pem" -CAkey "$2.key" \
      -days "$3" -extfile <(printf 'extendedKeyUsage=%s\nsubjectAltName=%s\n' "$4" "$5") -out "$1.pem"
  }
  local both=serverAuth,clientAuth all=IP:10.0.1.1,IP:10.0.1.2
  sign good ca 1 $both $all
  sign expired ca -1 $both $all
  sign foreign other-ca 1 $both $all
  sign server-only ca 1 serverAuth $all
  sign stranger ca 1 $both DNS:node9
) 2>/dev/null

enter_scene() { # FAULT
  local scene=$work/$1-$release-$format
  fault=$1
  mkdir -p "$scene/srv"
  cp -r "$work/tls" "$scene/srv"
  mount --bind "$scene/srv" /srv
  cd "$scene" || exit
  trap 'rm -rf /srv/[1-3] 2>/dev/null; [[ -z ${KEEP:-} ]] || cp -r "$PWD" "$KEEP"' EXIT
  echo 'nameserver 127.0.0.1' >resolv.conf
  mount --bind resolv.conf /etc/resolv.conf
  ip link set lo up
  ip address add 10.0.1.3/32 dev lo
  ip address add 10.0.1.2/32 dev lo
  ip address add 10.0.1.1/32 dev lo
  # A call to one of the first two members comes from the address of the other.
  ip route replace local 10.0.1.1 dev lo table local src 10.0.1.2
  ip route replace local 10.0.1.2 dev lo table local src 10.0.1.1
}

# `under` holds a command that runs etcd, such as env or strace. A later flag overrides an earlier one.
start() { # N FLAG...
  local n=$1 k cluster='' style=() wrapper
  shift
  read -ra wrapper <<<"${under:-}"
  for ((k = 1; k <= members; k++)); do cluster+=${cluster:+,}m$k=$scheme://10.0.1.$k:2380; done
  case $release/$format in
    3.4/json) style=(--logger=zap) ;;
    3.[67]/console) style=(--log-format=console) ;;
  esac
  env -i PATH="$PATH" "${wrapper[@]}" "$work/etcd-$release" "${style[@]}" --name="m$n" --data-dir="/srv/$n" \
    --listen-client-urls="http://10.0.1.$n:2379" --advertise-client-urls="http://10.0.1.$n:2379" \
    --listen-peer-urls="$scheme://10.0.1.$n:2380" --initial-advertise-peer-urls="$scheme://10.0.1.$n:2380" \
    --initial-cluster="$cluster" "$@" >"$n.log" 2>&1 &
  started[n]=$!
}

start_tls() { # N CERTIFICATE FLAG...
  scheme=https start "$1" --peer-cert-file="/srv/tls/$2.pem" --peer-key-file="/srv/tls/$2.key" \
    --peer-trusted-ca-file=/srv/tls/ca.pem --peer-client-cert-auth "${@:3}"
}

stop() { # N
  kill "${started[$1]}"
  wait "${started[$1]}" || true
}

ctl() { env -i "$work/etcdctl" --command-timeout=20s --endpoints="10.0.1.$1:2379" "${@:2}"; } # N ARGUMENT...

id_of() { ctl "$1" endpoint status | cut -d ' ' -f 2 | tr -d ,; } # N

await_line() { # N REGEX
  local tries=150
  until grep -qsE -- "$2" "$1.log"; do
    ((--tries)) || { echo "$fault: etcd $release ($format) did not log '$2'" >&2; exit 1; }
    sleep 0.2
  done
}

start_cluster() { # MEMBERS FLAG...
  local n
  members=$1
  for ((n = 1; n <= members; n++)); do start "$n" "${@:2}"; done
  for ((n = 1; n <= members; n++)); do await_line "$n" "$serving"; done
}

write_keys() { local n; for ((n = 0; n < $1; n++)); do ctl 1 put "/key/$n" "value-$n" >/dev/null; done; } # COUNT

leave_data() { # FLAG...
  start_cluster 1 "$@"
  write_keys 8
  stop 1
}

# Long lines are cut as examine.sh cuts them, and stack traces sooner. Of lines that differ only in numbers, the first
# is kept, or the first of each second.
distinct() { # [BY-SECOND]
  awk -v timed="${1:-}" 'index($0, "\"stacktrace\":") { $0 = substr($0, 1, index($0, "\"stacktrace\":") + 30) }
    length > 1200 { $0 = substr($0, 1, 1200); sub(/[^ ,]*$/, "") }
    { shape = $0; gsub(/[0-9a-f]+|stream ?(Message|MsgApp v2)|SNAPSHOT|RAFT_MESSAGE/, "", shape) }
    timed && match($0, /:[0-9][0-9]:[0-9][0-9]/) { shape = shape substr($0, RSTART, RLENGTH) }
    !seen[shape]++'
}

# Waits for a line with these words. Prints the first few of them, and those with which etcd ended.
keep() { # N REGEX
  await_line "$@"
  sleep 0.5
  grep -E -- "$2"'|"level":"(fatal|panic)"|	(fatal|panic)	| C \| |^(panic|fatal error): ' "$1.log" | distinct | sed -n 1,4p
}

# Each member's warnings, starts, stops and removals, after a line with its number and its id.
whole_logs() {
  local n
  for n in 1 2 3; do
    echo "member $n $(id_of $n)"
    touch "$n.before"
    cat "$n".before "$n.log" |
      grep -E '"level":"(warn|error|fatal|panic)"|	(warn|error|fatal|panic)	| [WEC] \| |received .*signal|Running: |etcd Version|peer listeners|ready to serve|serving client traffic|starting (local )?member|removed member' |
      distinct by-second
  done
}

start_again() { # N FLAG...
  cat "$1.log" >>"$1.before"
  start "$@"
}

write_on() { while :; do ctl 1 put /counter "$SECONDS" || true; sleep 0.5; done >/dev/null 2>&1 & }

web_proxy() { # STATUS
  # shellcheck disable=SC2016
  perl -MIO::Socket::INET -e '$SIG{PIPE} = "IGNORE";
    my $door = IO::Socket::INET->new(LocalAddr => "10.0.1.3:3128", Listen => 128) or die;
    while (my $caller = $door->accept) {
      while (<$caller>) { last if /^\r?$/ }
      print $caller "HTTP/1.1 $ARGV[0]\r\nContent-Length: 0\r\nConnection: close\r\n\r\n";
    }' "$1" >/dev/null &
}

overwrite() { head -c "$3" /dev/zero | tr '\0' U | dd of="$1" seek="$2" oflag=seek_bytes conv=notrunc status=none; } # FILE AT BYTES
