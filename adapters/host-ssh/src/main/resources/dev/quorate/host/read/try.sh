# try.sh [KIND A B C]...: tries what the steps of a plan need, and writes nothing. Prints a line for each group of four
# words, in any order: its number, a status and a clause. Status 0: met; 3: not met; 5: cannot be tried; 6: a connection
# was reset. `on_data DIRECTORY` is on-data.sh, `restore_tool` is restore-tool.sh, and `holders` is holders.sh.
PATH=/usr/sbin:/usr/bin:/sbin:/bin:/usr/local/bin:/opt/bin; export PATH
LC_ALL=C; export LC_ALL
set -u
cd /
no() { echo "$1" >&2; exit 3; }
untried() { echo "$1" >&2; exit 5; }
# Sets `there` to the directory, or to the nearest one above it that exists.
nearest() {
  there=$1
  until [ -e "${there:-/}" ]; do
    [ ! -L "$there" ] || no "$there is a broken symbolic link"
    there=${there%/*}
  done
  there=${there:-/}
  [ -d "$there" ] || no "$there is not a directory"
}

# In a pod we are not root. BusyBox's `test -w` goes by the mode alone, and misses a read-only mount.
check_writable_in_pod() {
  awk -v path="$(readlink -f -- "$1")/" '{ place = $2 == "/" ? "/" : $2 "/" }
    index(path, place) == 1 && length(place) >= longest { longest = length(place); options = $4 }
    END { exit options ~ /^ro(,|$)/ }' /proc/self/mounts || no "$1 is mounted read-only"
  [ -w "$1" ] && [ -x "$1" ] || no "the user $(id -u) cannot write in $1"
}

try_directory() {
  nearest "$1"
  [ -z "${QUORATE_IN_POD:-}" ] || check_writable_in_pod "$there"
  [ -w "$there" ] || no "$there is read-only, also for root"
}

try_roots() {
  try_directory "$1"
  [ -e "$1" ] || return 0
  [ ! -L "$1" ] && [ -O "$1" ] && [ -z "$(find "$1" -maxdepth 0 -perm /022)" ] || no "users other than root can write in $1"
}

try_space() { # DIRECTORY BYTES
  nearest "$1"
  # shellcheck disable=SC2046  # four numbers
  set -- "$2" $(stat -f -c '%a %S %c %d' -- "$there")
  [ $# = 5 ] || untried "stat cannot measure $there"
  [ $(($2 * $3)) -ge "$1" ] || no "the disk of $there has $(($2 * $3 >> 20)) MiB free, and $(($1 >> 20)) MiB are needed"
  # Some file systems have no fixed number of inodes, and report none.
  [ "$4" = 0 ] || [ "$5" -ge 32 ] || no "the disk of $there has run out of inodes"
}

# systemd refuses a reload with less than 16 MiB free there.
try_reload() { try_space /run/systemd 16777216; }

try_movable() {
  for folder in "$1/member" "$1/proxy" ${QUORATE_WAL:+"$QUORATE_WAL"}; do
    try_directory "${folder%/*}"
    [ -e "$folder" ] && [ ! -L "$folder" ] || continue
    [ -w "$folder" ] || no "$folder is read-only or immutable, so it cannot be moved aside"
    ! grep -qF " $folder " /proc/self/mounts || no "$folder is a mount point, so it cannot be moved aside"
  done
}

# A step stops etcd before its data is touched.
is_etcd() { # PID
  case $(cat "/proc/$1/comm") in etcd | etcd2 | '') return 0 ;; esac
  [ -n "$(find "/proc/$1/fd" -lname '*.wal' -perm -200 -print -quit)" ]
}

# Finds what rename-data.sh and copy-data.sh would refuse for.
try_unused() {
  real=$(readlink -f -- "$1") && [ -d "$real" ] || return 0
  holders
  for holder in $(holders_of "$real"); do
    is_etcd "$holder" 2>/dev/null || no "process $holder ($(cat "/proc/$holder/comm")) has open files in $1"
  done
}

try_writable() {
  on_data "$1" >/dev/null
  try_directory "$1"
  as_owner test -w "$there" || no "its owner $keeper cannot write in $there"
}

try_user() { id -- "$1" >/dev/null 2>&1 || no "there is no user $1"; }

# A unit may fetch its files before each start, see other paths than we do, or have more rights than its user.
lacks() { # UNIT CLAUSE
  ! systemctl show --value --property=ExecStartPre,RootDirectory,RootImage,BindPaths,BindReadOnlyPaths,SupplementaryGroups,AmbientCapabilities \
    -- "$1" 2>/dev/null | grep -qvx '0\?' || untried "$2, but the unit's settings may take care of that"
  no "$2"
}

# As `lacks`, for a file that is not there. kubelet's unit makes no files, and neither do the usual commands before a start.
misses() { # UNIT CLAUSE
  [ "$1" != kubelet.service ] || no "$2"
  systemctl show --value --property=ExecStartPre,RootDirectory,RootImage,BindPaths,BindReadOnlyPaths -- "$1" 2>/dev/null \
    | grep -qvE '^0?$|argv\[\]=([^ ]*/)?(mkdir|chown|chmod|rm|sleep|(docker|podman) (rm|stop|kill|pull)) ' || no "$2"
  lacks "$1" "$2"
}

try_program() { [ -f "$2" ] && [ -x "$2" ] || misses "$1" "the program $2 is missing or not executable"; } # UNIT PATH

try_readable() { # UNIT PATH USER
  case $2 in /run/credentials/*) return 0 ;; esac
  [ -s "$2" ] || misses "$1" "$2 is missing or empty"
  [ "$3" != root ] && id -- "$3" >/dev/null 2>&1 && command -v setpriv >/dev/null || return 0
  setpriv --reuid="$3" --regid="$(id -g -- "$3")" --init-groups -- test -r "$2" && return
  group=$(systemctl show --value --property=Group -- "$1")
  [ -n "$group" ] && setpriv --reuid="$3" --regid="$group" --init-groups -- test -r "$2" || lacks "$1" "the user $3 cannot read $2"
}

# Prints the file's first block of that kind in hex.
block_of() { # FILE KIND
  sed -n "/^-----BEGIN .*$2-----/,/^-----END/{/^-----END/q; /^-----/!p;}" -- "$1" | tr -d '\r' | base64 -d 2>/dev/null | od -An -v -tx1 | tr -d ' \n'
}

# A key of RSA begins with its modulus, and one of ECDSA ends with its public point. Its certificate has the same bytes.
pair_without_openssl() { # CERTIFICATE KEY
  shown=$(block_of "$1" CERTIFICATE)
  [ -n "$shown" ] || no "$1 holds no certificate"
  [ -s "$2" ] || return 0
  grep -q -e '-----BEGIN .*PRIVATE KEY' -- "$2" && ! grep -q -e '^-----BEGIN ENCRYPTED' -e '^Proc-Type:' -- "$2" \
    || no "$2 holds no key that can be read without a passphrase"
  own=$(block_of "$2" 'PRIVATE KEY' | sed -nE 's/^3082(.{52})?.{4}0201000282.{4}(.{64}).*/\2/p; t
    s/.*a1(440342|640362|8189038186)0004.*(.{64})$/\2/p')
  [ -n "$own" ] || untried "there is no openssl to read $2"
  case $shown in *"$own"*) ;; *) no "the key $2 does not belong to $1" ;; esac
}

# Only public keys are compared, and none is printed. A file that is missing is try_readable's matter.
try_pair() { # CERTIFICATE KEY
  [ -s "$1" ] || return 0
  command -v openssl >/dev/null || { pair_without_openssl "$1" "$2"; return; }
  shown=$(openssl x509 -noout -pubkey -in "$1" 2>/dev/null) || no "$1 holds no certificate"
  [ -s "$2" ] || return 0
  own=$(openssl pkey -pubout -passin pass: -in "$2" 2>/dev/null) || no "$2 holds no key that can be read without a passphrase"
  [ "$shown" = "$own" ] || no "the key $2 does not belong to $1"
}

try_settings() { # UNIT
  for file in $(systemctl show --value --property=EnvironmentFiles -- "$1" | sed -n 's/^\([^ ]*\) (ignore_errors=no)$/\1/p'); do
    [ -e "$file" ] || no "$file is missing, and $1 does not start without it"
  done
}

try_image() { # ENGINE IMAGE
  [ "$1" != ctr ] || { image_of_pod "$2"; return; }
  said=$(timeout -k 1 5 "$1" image inspect --format . -- "$2" 2>&1) && return
  case $said in *[Nn]'o such '[io]* | *'image not known'*) no "$1 does not have the image $2" ;; esac
  untried "$1 does not answer"
}

# kubelet may use another engine than this containerd, or know the image by a longer name. Then no container has it.
image_of_pod() { # IMAGE
  timeout -k 1 5 ctr -n k8s.io containers list 2>/dev/null | grep -qF " $1 " || return 0
  images=$(timeout -k 1 5 ctr -n k8s.io images list --quiet) || untried "containerd does not answer"
  printf '%s\n' "$images" | grep -qxF -e "$1" || no "containerd does not have the image $1"
}

flag_of_kubelet() { printf '%s\n' "$flags" | sed -n "s/^--$1=//p; /^--$1\$/{n;p;}" | tail -n 1; } # NAME

# A restart of the pod is one of kubelet, which also goes by what it read at its start.
try_kubelet() { # UNIT
  program=$(systemctl show --value --property=ExecStart -- "$1" | sed -n 's/^{ path=\(\/[^ ]*\) .*/\1/p')
  [ -z "$program" ] || try_program "$1" "$program"
  flags=$(tr '\0' '\n' 2>/dev/null <"/proc/$(systemctl show --value --property=MainPID -- "$1")/cmdline") || return 0
  settings=$(flag_of_kubelet config) login=$(flag_of_kubelet kubeconfig) first=$(flag_of_kubelet bootstrap-kubeconfig)
  case $settings in /*)
    [ -s "$settings" ] || no "kubelet does not start without $settings, which is missing or empty"
    ! grep -qs '^/' /proc/swaps || [ -n "$(flag_of_kubelet config-dir)" ] || [ "$(flag_of_kubelet fail-swap-on)" = false ] \
      || grep -q 'failSwapOn"*: *false' -- "$settings" || lacks "$1" "swap is on, and kubelet does not start with that" ;;
  esac
  # With a token for its first start, kubelet asks for a new certificate. kubeadm deletes that file.
  case $login in /*) [ ! -s "$first" ] || return 0 ;; *) return 0 ;; esac
  [ -s "$login" ] || no "kubelet does not start without $login, which is missing or empty"
  own=$(sed -n 's/^ *client-certificate: *\(\/.*\)/\1/p' -- "$login")
  [ -n "$first" ] && [ -n "$own" ] || return 0
  # The first two times in a certificate are when it begins and ends, as digits in ASCII.
  ends=$(block_of "$own" CERTIFICATE | grep -oE '170d(3[0-9]){12}5a170d(3[0-9]){12}5a' | sed -E 's/.{34}(.{24})5a/\1/; s/3(.)/\1/g; q')
  [ -z "$ends" ] || [ "20$ends" -gt "$(date -u +%Y%m%d%H%M%S)" ] || no "kubelet does not start with $own, which has expired"
}

# The settings on disk may have lost the flag since etcd has started.
try_without_v2() { # DIRECTORY
  real=$(readlink -f -- "$1") && [ -d "$real" ] || return 0
  holders
  for holder in $(holders_of "$real"); do
    ! grep -qszxE '(ETCD_ENABLE_V2=|--?enable-v2=)(true|1)|--?enable-v2' "/proc/$holder/environ" "/proc/$holder/cmdline" \
      || no 'it still runs with `--enable-v2`, and so writes WAL entries that make etcd 3.6 panic'
  done
  for snapshot in "$real"/member/snap/*.snap; do :; done
  ! grep -qsF '"Path":"/1/' -- "$snapshot" || no "it holds keys of the v2 API, and etcd 3.6 does not start with them"
}

# The installed etcd gets no rights, no network and no data.
etcd_with() { # PROGRAM FIRST WORDS: WORDS has one on a line, behind a sign
  program=$1 words=$3
  set -- ${2:+"$2"}
  while IFS= read -r word; do [ -z "$word" ] || set -- "$@" "${word#=}"; done <<END
$words
END
  case $program:${1:-} in
    /*:--version) nobody "$program" "$@" ;;
    /*) offline "$program" "$@" ;;
    *) image=${program#* }
      timeout -k 1 9 "${program%% *}" run --rm --pull=never --network=none --user=65534 --entrypoint="${image#* }" "${image% *}" "$@" ;;
  esac 2>&1
}
nobody() { timeout -k 1 5 setpriv --reuid=65534 --regid=65534 --clear-groups --no-new-privs -- env -i "$@"; }
offline() { timeout -k 1 5 unshare --net -- setpriv --reuid=65534 --regid=65534 --clear-groups --no-new-privs -- env -i "$@"; }

# etcd checks its settings against each other, then looks at its data directory, and only then opens a port. Nothing can
# lie below /dev/null, so it ends there. A file of settings overrules all flags, so etcd gets a changed copy on a pipe.
judged_by_etcd() { # PROGRAM WORDS
  file=$(printf %s "$2" | sed -n 's/^=--config-file=\(\/.*\)/\1/p; T; q')
  case $1:$2 in
    /*config-file*)
      grep -qs '^data-dir: *[^ ]' -- "$file" || return 0
      # shellcheck disable=SC2016  # only the user who has made a pipe may open it by name
      said=$({ sed 's,^data-dir:.*,data-dir: /dev/null/none,' -- "$file"; printf '\nlog-outputs: [stderr]\n'; } \
        | offline /bin/sh -c '/bin/cat | "$0" --config-file=/dev/stdin' "$1" 2>&1) ;;
    *config-file*) return 0 ;;
    *) said=$(etcd_with "$1" '' "$2=--data-dir=/dev/null/none
=--log-outputs=stderr") ;;
  esac
  reason=$(printf '%s\n' "$said" | sed -nE 's/.*"failed to verify flags","error":"(.*)"\}$/\1/p
    s/.*error verifying flags, (.*)\. See .*/\1/p; s/^panic: (un[a-z]* level.*)/\1/p' | grep -vim1 'log.output\|rotation' | tr -d '\\')
  [ -z "$reason" ] || no "the installed etcd refuses its settings: $reason"
}

# etcd reads all its flags before it prints its version and exits.
try_flags() { # PROGRAM WORDS VARIABLES
  case $1 in /*)
    [ -x "$1" ] || return 0
    [ "$(head -c 2 -- "$1")" != '#!' ] || untried "$1 is a script"
    setpriv --reuid=65534 --regid=65534 --clear-groups -- test -x "$1" || untried "$1 cannot be run by an unprivileged user" ;;
  esac
  variables=$3
  for _ in 1 2 3 4 5 6 7 8; do
    said=$(etcd_with "$1" --version "$variables$2")
    status=$?
    case $status:$said in 0:*'etcd Version'*) judged_by_etcd "$1" "$variables$2"; return ;; 124:* | 137:*) untried "etcd does not tell its version in time" ;; esac
    reason=$(printf '%s\n' "$said" | grep -oEm1 "flag (provided but not defined|needs an argument).*|invalid (boolean )?value .*|bad flag syntax.*|[^ :]* is not a valid flag" | tr -d '\\')
    case $reason in
      '') break ;;
      # etcd only warns of a variable that it does not know.
      *'not defined: -'*) fewer=$(printf %s "$variables" | grep -v "^=-${reason##* }=")
        [ "$fewer" = "${variables%?}" ] || { variables=${fewer:+$fewer
}; continue; } ;;
    esac
    no "the installed etcd refuses its settings: $reason"
  done
  case $1 in /*) [ -n "$said" ] && [ "$status" -lt 126 ] || no "the program $1 does not run (exit status $status)" ;; esac
  untried "etcd exited before it read its settings"
}

try_restore_tool() { # DIRECTORY PROGRAM OWNER
  on_data "$1" >/dev/null
  restore_tool
  use_tool "$1" "$2" "$3" ro
  # The etcdctl of 3.6 runs well, and restores nothing.
  said=$(tool snapshot restore --help 2>&1) || no "$2 does not run: $(printf '%s\n' "$said" | grep . | tail -n 1)"
  case $said in *--initial-cluster-token*) ;; *) no "$2 has no command that restores a snapshot" ;; esac
}

try_backup_tool() { command -v etcdctl >/dev/null || no "there is no etcdctl"; }

try_listener() { grep -qsE "^ *[0-9]+: [0-9A-F]+:$(printf %04X "$1") [0-9A-F:]+ 0A " /proc/net/tcp /proc/net/tcp6 || exit 3; }

# An idle port and a firewall that rejects both show as "Connection refused". The firewall sends ICMP, which the kernel
# counts; three times in a row is no coincidence.
# shellcheck disable=SC2016  # bash expands it
connect='count() {
  while read -r key a _ _ d _; do [[ $key != Icmp: ]] || four=$d; done </proc/net/snmp
  [[ ! -e /proc/net/snmp6 ]] || while read -r key a; do [[ $key != Icmp6InDestUnreachs ]] || six=$a; done </proc/net/snmp6
}
for _ in 1 2 3; do
  count; before=$four/$six
  true <>"/dev/tcp/$0/$1" && exit 0
  count; [[ $four/$six != "$before" ]] || exit 1
done
exit 2'
try_connection() { # HOST PORT
  command -v bash >/dev/null || untried "there is no bash"
  said=$(timeout -k 1 2.5 bash -c "$connect" "$1" "$2" 2>&1)
  case $?:$said in
    0:*) ;;
    124:* | 137:*) no "no answer within 2.5 s, as when a firewall drops the packets" ;;
    1:*"Connection refused"*) exit 6 ;;
    2:*"Connection refused"*) no "a firewall rejects the connection" ;;
    *"No such file or directory"*) untried "bash on this host cannot open TCP connections" ;;
    *) no "$(printf '%s\n' "$said" | sed -n '1s/.*: //p')" ;;
  esac
}

echo begun
number=0
while [ $# -ge 4 ]; do
  number=$((number + 1))
  {
    said=$("try_$1" "$2" "$3" "$4" 2>&1 </dev/null)
    status=$?
    set -f
    # shellcheck disable=SC2086  # on one line
    set -- $said
    printf '%s %s %.400s\n' "$number" "$status" "$*"
  } &
  shift 4
done
wait
