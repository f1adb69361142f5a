# shellcheck shell=bash
# Faults under which a member is up but sick, and faults of certificates. Most show only while clients write: up --load.

break_by_slow_disk() {
  delay_calls "$1" fdatasync 'delay_enter=1300000:when=2+4'
  say "every fourth fdatasync of etcd on $(name_of "$1") now takes 1.3 s"
}

# etcd renames the new file at the end of a defragmentation, and holds its locks until then.
break_by_long_defrag() {
  delay_calls "$1" /^rename delay_enter=120000000
  etcdctl_in_host "$1" --command-timeout=2s defrag >/dev/null 2>&1 || true
  say "etcd on $(name_of "$1") is defragmenting, and will be for two minutes"
}

break_by_slow_defrag() {
  delay_calls "$1" /^rename delay_enter=15000000
  say "a defragmentation of etcd on $(name_of "$1") now takes 15 s more"
}

break_by_free_pages() {
  local key revision
  for key in {1..6}; do put_large "$1" "lab/kept/$key" 1000000; done
  put_large "$1" lab/pages 1000000 32
  revision=$(call_member "$1" kv/deleterange "{\"key\":\"$(printf lab/pages | base64)\"}" | sed -n 's/.*"revision": *"\([0-9]*\)".*/\1/p')
  # The clients of --load may have compacted further already.
  call_member "$1" kv/compaction "{\"revision\":$revision,\"physical\":true}" 20 >/dev/null || true
  # etcd 3.4 counts the pages as free only after its next write.
  put_large "$1" lab/pages 1
  say "wrote 38 MB through $(name_of "$1"), then deleted and compacted 32 of them"
}

delay_calls() { # HOST CALL HOW
  local pid
  command -v strace >/dev/null || fail "This fault needs strace."
  pid=$(etcd_pid "$1")
  launch "delay$1" "$(directory_of "$1")/strace.log" timeout 3600 strace -f -qq -o /dev/null -e "trace=$2" -e "inject=$2:$3" -p "$pid"
  await is_traced "$pid" || fail "strace does not attach; see $(directory_of "$1")/strace.log"
}

is_traced() { ! grep -q '^TracerPid:.0$' "/proc/$1/task"/*/status; }

etcd_pid() { # HOST
  local pid
  for pid in $(etcd_pids "$1"); do ! grep -qsx etcd "/proc/$pid/comm" || { echo "$pid"; return; }; done
  fail "etcd on $(name_of "$1") does not run"
}

# Where the machine keeps the CPU controller in a v1 tree, the host's systemd cannot set a limit.
break_by_starve_cpu() {
  local group
  if group=$(starving_group "$1"); then
    mkdir -p "$group"
    echo 400000 >"$group/cpu.cfs_period_us"
    echo 4000 >"$group/cpu.cfs_quota_us"
    etcd_pid "$1" >"$group/cgroup.procs"
  else
    in_host "$1" systemctl set-property --runtime "$etcd_unit" CPUQuota=1%
    touch "$(directory_of "$1")/starved"
  fi
  say "etcd on $(name_of "$1") now gets 1% of a CPU"
}

starving_group() { # HOST
  local tree
  tree=$(findmnt --noheadings --first-only --output TARGET --types cgroup --options cpu) && echo "$tree/$cgroups/starved$1"
}

break_by_lossy_link() {
  in_network_of "$1" nft -f - <<'RULES'
table ip quorate_lab_lossy {
  chain input { type filter hook input priority 0; tcp dport 2380 numgen inc mod 25 0 reject with tcp reset; }
}
RULES
  say "every 25th packet to port 2380 of $(name_of "$1") now breaks its connection"
}

in_network_of() { nsenter --target "$(leader_of "$1")" --net -- "${@:2}"; } # HOST COMMAND...

break_by_flap_leader() {
  local host
  for _ in 1 2 3 4; do
    await leading_host >/dev/null || fail "Nobody leads; see deploy/lab status"
    host=$(leading_host)
    signal_etcd "$host" STOP
    sleep 3
    signal_etcd "$host" CONT
    sleep 1
  done
  say "held up whoever led, four times in a row"
}

leading_host() {
  local host
  for host in $(all_hosts); do
    ! curl_as_bot "$(scheme)://$(address_of "$host"):2379/metrics" | grep -x 'etcd_server_is_leader 1' >/dev/null || { echo "$host"; return; }
  done
  return 1
}

break_by_huge_reads() {
  local key readers
  for key in {10..39}; do put_large "$1" "/registry/pods/$key" 1000000 || fail "etcd on $(name_of "$1") takes no write"; done
  # etcd logs only reads that take over 100 ms. On a fast machine, only some of those that run side by side do.
  for _ in {1..3}; do
    readers=()
    for _ in {1..10}; do
      etcdctl_in_host "$1" --command-timeout=15s get --prefix /registry/pods/ >/dev/null 2>&1 &
      readers+=($!)
    done
    wait "${readers[@]}" || true
  done
  say "a client has read 30 MB under /registry/pods/ from $(name_of "$1"), 30 times"
}

put_large() { # HOST KEY BYTES [TIMES]
  printf '{"key":"%s","value":"%s"}' "$(printf %s "$2" | base64)" "$(head -c "$3" /dev/zero | base64 --wrap=0)" >"$state/large.json"
  call_often "$1" kv/put "@$state/large.json" "${4:-1}"
}

call_often() { # HOST PATH JSON TIMES
  client_settings 20 "$(token_from "$1")" \
    | curl --config - --fail --fail-early --parallel --no-progress-meter --data "$3" "$(gateway_of "$1")/$2?[1-$4]" >/dev/null
}

# Nobody reads what the watch receives, so it stalls when the buffers on the way are full.
break_by_slow_watcher() {
  client_settings 3600 "$(token_from "$1")" >"$(directory_of "$1")/watch.curl"
  # shellcheck disable=SC2016  # the inner shell expands these
  launch "watcher$1" "$(directory_of "$1")/watch.log" sh -c 'curl --config "$1" --data "$2" "$3" | sleep 3600' watch \
    "$(directory_of "$1")/watch.curl" "{\"create_request\":{\"key\":\"$(printf lab/watched | base64)\"}}" "$(gateway_of "$1")/watch"
  sleep 1
  put_large "$1" lab/watched 40000 900 || fail "etcd on $(name_of "$1") takes no write"
  say "a client of $(name_of "$1") watches lab/watched, and does not read its events"
}

break_by_leak_leases() {
  call_often "$1" lease/grant '{"TTL":3600}' 10500 || fail "etcd on $(name_of "$1") grants no lease"
  say "a client has taken 10,500 leases, which end in an hour"
}

break_by_few_descriptors() {
  local pid open
  pid=$(etcd_pid "$1")
  open=("/proc/$pid/fd"/*)
  # As etcd's own user, because root in a container may lack the right to limit others.
  setpriv --reuid "$(stat -c %u "/proc/$pid")" --regid "$(stat -c %g "/proc/$pid")" --clear-groups prlimit --pid "$pid" --nofile=$((${#open[@]} + 8)):
  touch "$(directory_of "$1")/few-descriptors"
  say "etcd on $(name_of "$1") may open only 8 more files"
}

# The quota is set as a variable, which a container or a configuration file does not pass on.
break_by_fill_quota() {
  local directory=/run/systemd/system/$etcd_unit.d
  in_host "$1" sh -c 'mkdir -p "$1" && printf "[Service]\nEnvironment=ETCD_QUOTA_BACKEND_BYTES=8000000\n" >"$1/lab-quota.conf" && systemctl daemon-reload' sh "$directory"
  restart_etcd "$1"
  await etcd_is_healthy "$1" || fail "etcd on $(name_of "$1") does not come back"
  for _ in {1..60}; do put_large "$1" lab/status 300000 || break; done
  [[ -n $(alarms_on "$1") ]] || fail "etcd on $(name_of "$1") takes its quota from elsewhere"
  say "gave $(name_of "$1") a quota of 8 MB, and rewrote one key until it was reached"
}

restart_etcd() { kill_etcd "$1" && in_host "$1" systemctl start --no-block "$etcd_unit"; } # HOST

break_by_expire_certificate() { spoil_certificates "$1" 0 "$(address_of "$1")" serverAuth,clientAuth ca 'have expired'; }

break_by_age_certificate() { spoil_certificates "$1" 9 "$(address_of "$1")" serverAuth,clientAuth ca 'expire in 9 days'; }

break_by_misname_certificate() { spoil_certificates "$1" 365 "$subnet.99" serverAuth,clientAuth ca "are for $subnet.99"; }

break_by_server_only_certificate() { spoil_certificates "$1" 365 "$(address_of "$1")" serverAuth ca 'lack the usage clientAuth'; }

break_by_foreign_certificate() {
  spoil_certificates "$1" 365 "$(address_of "$1")" serverAuth,clientAuth foreign-ca 'are from another authority'
}

# Open connections would outlive the change, so etcd is restarted.
spoil_certificates() { # HOST DAYS ADDRESS USES AUTHORITY WORDS
  local file
  for file in $(certificates_of "$1"); do sign_again "$file" "$2" "IP:$3,IP:127.0.0.1,DNS:$(name_of "$1")" "$4" "$5"; done
  restart_etcd "$1"
  say "the certificates of $(name_of "$1") now $6; etcd there was restarted"
}

certificates_of() { # HOST
  local folder
  folder=$(root_of "$1")/etc/kubernetes/pki/etcd
  if [[ -e $folder/peer.crt ]]; then echo "$folder/server.crt $folder/peer.crt"; else echo "$(root_of "$1")$host_certificates/etcd.pem"; fi
}

break_by_expire_bot_certificate() {
  sign_again "$state/bot.pem" 0 "IP:$bot_address" clientAuth ca
  say "the bot's certificate has expired"
}

break_by_foreign_bot_certificate() {
  sign_again "$state/bot.pem" 365 "IP:$bot_address" clientAuth foreign-ca
  say "the bot's certificate is from another authority"
}

break_by_wrong_bot_password() {
  has_auth || refuse "This fault needs a lab with --auth."
  keep_original "$(password_file)"
  random_hex 12 >"$(password_file)"
  say "$(password_file) holds a wrong password, also for the lab's own commands"
}

sign_again() { # FILE DAYS ALTERNATIVE-NAMES USES AUTHORITY
  has_tls || refuse "This fault needs a lab with --tls."
  local signed
  if [[ ! -e $state/$5.pem ]]; then
    new_key "$state/$5.key"
    openssl req -x509 -new -key "$state/$5.key" -days 365 -subj '/CN=somebody else' -out "$state/$5.pem"
  fi
  signed=$(openssl x509 -x509toreq -in "$1" -signkey "${1%.*}.key" \
    | openssl x509 -req -days "$2" -CA "$state/$5.pem" -CAkey "$state/$5.key" -set_serial "0x$(random_hex 8)" \
      -extfile <(printf '%s\n' "subjectAltName=$3" "extendedKeyUsage=$4") 2>/dev/null) || fail "openssl cannot sign $1 again"
  keep_original "$1"
  echo "$signed" >"$1"
  (($2 > 0)) || sleep 1
}

keep_original() { [[ -e $1.original ]] || cp -p "$1" "$1.original"; }

end_sickness() { # HOST
  local file group quota=/run/systemd/system/$etcd_unit.d/lab-quota.conf
  for group in "delay$1" "watcher$1"; do ! has_processes "$group" || kill_cgroup "$group"; done
  if group=$(starving_group "$1") && [[ -d $group ]]; then echo -1 >"$group/cpu.cfs_quota_us"; fi
  if rm "$(directory_of "$1")/starved" 2>/dev/null; then in_host "$1" systemctl set-property --runtime "$etcd_unit" CPUQuota=; fi
  in_network_of "$1" nft delete table ip quorate_lab_lossy 2>/dev/null || true
  for file in $(certificates_of "$1") "$state/bot.pem" "$(password_file)"; do
    [[ ! -e $file.original ]] || { cat "$file.original" >"$file" && rm "$file.original"; }
  done
  if rm "$(directory_of "$1")/few-descriptors" 2>/dev/null; then restart_etcd "$1"; fi
  if in_host "$1" rm "$quota" 2>/dev/null; then in_host "$1" systemctl daemon-reload && restart_etcd "$1"; fi
}
