# look.sh UNIT DIRECTORY PROGRAM STAMP ROOTS [PORT]: everything a plan must know of this host. Changes nothing.
# An empty argument is "not known yet"; PROGRAM and STAMP name the program whose version the caller remembers. ROOTS are
# systemd's unit paths: with them the look is brief and leaves out what the caller remembers from a whole one: who holds
# the ports, the clock, the free space and the program.
# PORT is where this cluster's clients come in; a host may run the etcd of another one too.
# Prints pairs of NUL-ended texts, a key and its value: no byte of a value can pass for a key.
# Each process costs a millisecond or two of everybody's patience, so the shell does itself what it can.
PATH=/usr/sbin:/usr/bin:/sbin:/bin:/usr/local/bin:/opt/bin; export PATH
LC_ALL=C; export LC_ALL
set -u
newline='
'
tab='	'
unit=$1 directory=$2 program=$3 stamp=$4 roots=$5 brief=$5 port=${6:-2379}
directories=

say() { printf '%s\0' "$@"; }
first() { line=; { IFS= read -r line || [ -n "$line" ]; } 2>/dev/null < "$1"; }

# Whatever the login shell printed before us becomes a key of its own.
say '' '' root yes
[ -n "$brief" ] || say clock "$(date +%s.%N)"
first /etc/machine-id; say machine "$line"
first /proc/sys/kernel/random/boot_id; boot=$line; say boot "$boot"
first /proc/sys/kernel/hostname; say host "$line"
if ! command -v busctl >/dev/null; then say lacks busctl end yes; exit 0; fi
unanswered() { say unanswered "$1" end yes; exit 0; }

[ ! -d /var/lib/rancher/rke2/server/db/etcd ] || say manager rke2
[ ! -d /var/lib/rancher/k3s/server/db/etcd ] || say manager k3s
[ ! -d /var/lib/k0s/etcd ] || say manager k0s
[ ! -d /etc/kubernetes/static-pod-resources/etcd-certs ] || say manager OpenShift

# Who holds etcd's ports: pid, name and control groups of each process; and the unit of the first that is etcd.
holder='' known=' ' rest=
[ -n "$brief" ] || [ "$port" = 2379 ] || rest=$(ss -Htlnp "( sport = :$port )")
if [ -n "$rest" ]; then say held-port "$port"; else say held-port 2379; fi
# Another port may be forwarded to the usual ones. Who holds those must not take the place of a unit that we were told.
if [ -z "$brief$rest" ] && { [ "$port" = 2379 ] || [ -z "$unit" ]; }; then rest=$(ss -Htlnp '( sport = :2379 or sport = :2380 )'); fi
while [ "${rest#*pid=}" != "$rest" ]; do
  rest=${rest#*pid=}
  pid=${rest%%[!0-9]*}
  case $known in *" $pid "*) continue ;; esac
  known="$known$pid "
  first "/proc/$pid/comm" || continue
  name=$line groups=
  while IFS= read -r line; do
    case $line in 0::/?* | *:name=systemd:/?*) groups="$groups${line#*:*:}$newline" ;; esac
  done < "/proc/$pid/cgroup"
  say holder "$pid $name$newline$groups"
  case $groups$name in *docker* | *libpod* | *containerd* | *rootlessport) say folder "$(container_folder "$pid")" ;; esac
  case $holder$name in *.service*) ;; etcd*) case $groups in
    /user.slice/* | /machine.slice/*/*) ;;
    # Without a session of logind, what a person starts stays in the unit that let them in.
    */ssh.service* | */sshd.service* | */ssh@* | */sshd@* | */cron.service* | */crond.service* | *getty@*) ;;
    *etcd*.service"$newline") holder=${groups%"$newline"}; holder=${holder##*/} ;;
    *kube* | *docker* | *containerd* | *libpod* | *crio* | *k3s* | *rke2*) ;;
    /*.service*) holder=${groups%%.service*}.service; holder=${holder##*/} ;;
  esac ;; esac
done

# Units of any other name whose files start etcd or hold its variables; of a template the instances that are loaded.
others() {
  [ -n "$roots" ] || roots=$(systemctl show --property=UnitPath --value)
  set --
  for root in $roots; do
    for file in "$root"/*.service; do [ ! -f "$file" ] || set -- "$@" "$file"; done
  done
  [ $# != 0 ] || return 0
  {
    grep -lE -e '^ExecStart=[-@:+!|]*([^ ]*/)?etcd2?( |$)' -e '^ExecStart=[^ ]*sh .*[ "/]etcd2? ' \
      -e '^Environment=.*ETCD_(NAME|DATA_DIR)=' -- "$@"
    grep -lZE '^ExecStart=[^ ]*(docker|podman) ' -- "$@" | xargs -0r grep -lE 'listen-peer-urls|ETCD_LISTEN_PEER|/etcd(:v?[0-9]|:latest|@)' --
  } | while IFS= read -r file; do
      file=${file##*/}
      case $file in
        *[!A-Za-z0-9:_.@-]* | etcd2.service | etcd-member.service | etcd.service) ;;
        *@.service) systemctl list-units --all --plain --no-legend -- "${file%.service}*.service" | cut -d ' ' -f 1 ;;
        *) printf '%s\n' "$file" ;;
      esac
    done
}

# The best of the installed units: running, then enabled, then masked until the next boot, then merely there.
# What a person has started with systemd-run comes after a unit that is enabled or masked for a repair.
choose() {
  # shellcheck disable=SC2086  # names without blanks
  systemctl show --property=Id,LoadState,ActiveState,UnitFileState,MainPID -- \
    $candidates | awk -F= '
      function rank() {
        if (load == "" || load == "not-found") return 0
        if (pid > 0 || active == "active" || active == "activating") return file == "transient" ? 2.5 : 5
        if (file ~ /^enabled/) return 4
        if (file == "masked-runtime") return 3
        return load == "masked" ? 1 : 2
      }
      function settle() { if (rank() > best) { best = rank(); chosen = id }; load = "" }
      $1 == "Id" { id = $2 } $1 == "LoadState" { load = $2 } $1 == "ActiveState" { active = $2 }
      $1 == "UnitFileState" { file = $2 } $1 == "MainPID" { pid = $2 } $0 == "" { settle() }
      END { settle(); print chosen }'
}
case $holder in *[!A-Za-z0-9:_.@-]*) holder= ;; esac
transient=
[ ! -f "/run/systemd/transient/$holder" ] || transient=$holder holder=
if [ -z "$unit" ] && { [ -z "$holder" ] || [ "$port" != 2379 ]; }; then
  candidates="etcd2.service etcd-member.service etcd.service $transient $(others)"
  # Debian's alias outlives a mask of etcd.service, and would then pass for a unit of its own.
  [ ! /etc/systemd/system/etcd2.service -ef /lib/systemd/system/etcd.service ] || candidates=${candidates#* }
  [ ! -f "$manifest" ] || candidates="kubelet.service $candidates"
  say candidates "$candidates"
fi
unit=${holder:-$unit}
[ -n "$unit" ] || [ ! -f "$manifest" ] || unit=kubelet.service
[ -n "$unit" ] || unit=$(choose)
[ -n "$unit" ] || [ ! -f "$parked" ] || unit=kubelet.service
# No unit is found either where systemd does not answer.
[ -n "$unit" ] || said=$(systemctl show --property=Version 2>&1) || unanswered "systemctl: $said"
say unit "$unit"

# systemd's own path of a unit: each byte that is no letter or digit is _xx.
escape() {
  path=/org/freedesktop/systemd1/unit/ rest=$1
  while [ -n "$rest" ]; do
    byte=${rest%"${rest#?}"}
    rest=${rest#?}
    case $byte in
      _) path=${path}_5f ;; .) path=${path}_2e ;; -) path=${path}_2d ;; @) path=${path}_40 ;; :) path=${path}_3a ;;
      *) path=$path$byte ;;
    esac
  done
}

# The caller reads systemd's answer whole; here only what says where to look next.
hints() {
  printf '%s\n' "$1" | sed -n 'h
    s/.*"ExecStart" a([a-z]*) [1-9][0-9]* "\([^"\\]*\)".*/program \1/p; g
    s/.*"ExecStart" a([a-z]*) [1-9][0-9]* "[^"]*\/[a-z]*sh" [0-9]* "[^"]*" \("-[a-bd-z]*" \)*"\(\/[^"\\]*\)".*/script \2/p; g
    s/.*"ExecStart" a([a-z]*) [1-9][0-9]* "[^"]*\/[a-z]*sh" [0-9]* "[^"]*" "-[a-z]*c" "\([A-Z_]*=[^ "]* \)*\(exec \)\?\(\/[^ "\\]*\/etcd2\?\)[ "].*/program \3/p; g
    s/.*"ETCD_DATA_DIR=\([^"\\]*\)".*/directory \1/p; g
    s/.*"--*data-dir=\([^"\\]*\)".*/directory \1/p; g
    s/.*"--*data-dir" "\([^"\\]*\)".*/directory \1/p; g
    s/.* --*data-dir[= ]\(\/[^" \\]*\).*/directory \1/p; g
    s/.*"--*config-file=\([^"\\]*\)".*/config \1/p; g
    s/.*"--*config-file" "\([^"\\]*\)".*/config \1/p; g
    s/.*"ETCD_CONFIG_FILE=\([^"\\]*\)".*/config \1/p; g
    s/.*"ETCD_PEER_CERT_FILE=\([^"\\]*\)".*/certificate \1/p; g
    s/.*"--*peer-cert-file=\([^"\\]*\)".*/certificate \1/p; g
    s/.*"--*peer-cert-file" "\([^"\\]*\)".*/certificate \1/p; g
    s/.* --*peer-cert-file[= ]\(\/[^" \\]*\).*/certificate \1/p; g
    t now
    :now
    s/.*"EnvironmentFiles" a(sb) [1-9][0-9]* "/"/
    t files
    d
    :files
    s/ "[A-Z].*//
    s/" [a-z]* "/"\n"/g
    s/"\([^"\\]*\)"\( [a-z]*\)\?/settings \1/gp'
}

# busctl escapes apostrophes, and the bytes of a letter that is not ASCII. A path may have both.
with_letters() {
  printf %b "$(printf %s "$1" | sed 's/\\\\/\\0134\\0134/g; s/\\\([a-z"]\)/\\0134\1/g; s/\\\([23][0-7][0-7]\)/\\0\1/g; s/\\'\''/'\''/g')"
}

# Drop-ins in systemd's order of precedence: path by path; in each etcd-member.service.d before etcd-.service.d, and
# service.d after all. Equal file names hide each other; the caller sorts that out.
drop_ins() {
  names=$unit stem=${unit%.service}
  while :; do
    stem=${stem%-}
    case $stem in *-*) stem=${stem%-*}-; names="$names $stem.service" ;; *) break ;; esac
  done
  [ -n "$roots" ] || roots=$(systemctl show --property=UnitPath --value)
  say roots "$roots"
  set --
  for root in $roots; do
    for name in $names; do
      for file in "$root/$name.d"/*.conf; do [ ! -e "$file" ] || set -- "$@" "$file"; done
    done
  done
  for root in $roots; do
    for file in "$root/service.d"/*.conf; do [ ! -e "$file" ] || set -- "$@" "$file"; done
  done
  [ $# = 0 ] || say drop-ins "$(sha256sum -- "$@")"
}

# Files with settings that a start would read besides; their names may be patterns. A file that is cut
# makes the answer too long as a whole, so no part of it counts as all settings.
settings() {
  IFS=$newline
  for file in $1; do
    [ -f "$file" ] || continue
    say settings-file "$file" settings "$(head -c 524288 -- "$file" | tr -d '\000')"
    directories="$directories$newline$(sed -n 's/^ETCD_DATA_DIR=["'\'']*\([^"'\'']*\).*/\1/p' "$file")"
    also=$(sed -n 's/^ETCD_CONFIG_FILE=["'\'']*\([^"'\'']*\).*/config \1/p
      s/^ETCD_PEER_CERT_FILE=["'\'']*\([^"'\'']*\).*/certificate \1/p' "$file")
    [ -z "$also" ] || found=${found:+$found$newline}$also
  done
  unset IFS
}

# A configuration file of etcd; it alone counts then.
config() {
  [ -f "$1" ] || return 0
  say config-file "$1" config "$(head -c 65536 -- "$1" | tr -d '\000')"
  directories="$directories$newline$(sed -n 's/^data-dir:[[:space:]]*["'\'']*\([^"'\''#[:space:]]*\).*/\1/p' "$1")"
  also=$(sed -n '/^peer-transport-security:/,/^[^[:space:]#]/s/^[[:space:]][[:space:]]*cert-file:[[:space:]]*["'\'']*\([^"'\''#[:space:]]*\).*/certificate \1/p' "$1")
  [ -z "$also" ] || found=${found:+$found$newline}$also
}

# The certificate for the other members. A key in the same file stays there.
certificate() {
  case $1 in /*[!A-Za-z0-9._/@:+-]* | *..* | [!/]*) return 0 ;; esac
  [ -f "$1" ] || return 0
  say certificate-file "$1" certificate "$(sed -n '/^-----BEGIN CERTIFICATE-----/,/^-----END CERTIFICATE-----/p
    /^-----END CERTIFICATE-----/q' "$1" | head -c 16384)"
}

# A program of another name may be a script with flags of its own; what a shell is given to run is one for certain.
script() {
  case ${1##*/} in sh | bash | dash | env) return 0 ;; esac
  [ -f "$1" ] || return 0
  case ${2-}$(head -c 2 -- "$1" | tr -d '\000') in given* | '#!') say script "$(head -c 524288 -- "$1" | tr -d '\000')" ;; esac
}

# What it said last, if it is not up.
last_lines() {
  if [ "$unit" = kubelet.service ]; then
    [ -n "$(pod_processes)" ] || say last-lines "$(tail -n 30 -- "$(pod_log)" 2>/dev/null | cut -d ' ' -f 4-)"
    return 0
  fi
  case $properties in *'"ActiveState" s "active"'*) return 0 ;; esac
  # shellcheck disable=SC2046  # words without blanks
  say last-lines "$(timeout -k 1 1 journalctl --quiet --no-pager --output=cat --lines=30 $(unit_entries "$unit"))"
}

# The versions of the program that would be started and of the tools, asked without rights and only if one of these
# files is not known yet. They may differ.
version() {
  [ -f "$1" ] || return 0
  case ${1##*/} in etcd | etcd2) wrapped= ;; *) wrapped=yes ;; esac
  # kubespray gives that name to a script that starts a container.
  if [ -z "$wrapped" ] && [ "$(head -c 2 -- "$1")" = '#!' ] && grep -qE '(docker|podman) run' -- "$1"; then wrapped=yes; fi
  [ -z "$wrapped" ] || script "$1"
  # shellcheck disable=SC2086  # names without blanks
  is=$boot$(stat -L --printf=.%Y.%s.%i -- "$1" $tools) || return 0
  say program "$1" stamp "$is"
  [ "$1 $is" != "$program $stamp" ] || return 0
  [ -n "$wrapped" ] || say version "$(ask "$1" --version)"
  for tool in $tools; do say tool-version "$tool $(ask env ETCDCTL_API=3 "$tool" version)"; done
}
ask() { timeout -k 1 2 setpriv --reuid=65534 --regid=65534 --clear-groups --no-new-privs -- "$@"; }

# What restores a snapshot, in places where only root installs programs: a run starts it as root.
tools() {
  tools=
  for tool in etcdutl etcdctl; do
    for place in /usr/bin /usr/local/bin /opt/bin; do
      if [ -x "$place/$tool" ]; then say tool "$place/$tool"; tools="$tools $place/$tool"; break; fi
    done
  done
}

if [ -n "$unit" ]; then
  escape "$unit"
  # No interface named is all of them, as `systemctl show` asks.
  properties=$(busctl call org.freedesktop.systemd1 "$path" org.freedesktop.DBus.Properties GetAll s '' 2>&1) ||
    unanswered "busctl: $properties"
  # Cutting off a prefix that is not there takes the shell 50 ms for a text of this length.
  case $properties in *"$newline"*) properties=${properties##*"$newline"} ;; esac
  say properties "$properties"
  case $properties in *\\[23\']*) properties=$(with_letters "$properties") ;; esac
  case $properties in
    *'"RequiredBy" as '[1-9]* | *'"RequisiteOf" as '[1-9]* | *'"BoundBy" as '[1-9]* | *'"ConsistsOf" as '[1-9]* | \
      *'"PropagatesStopTo" as '[1-9]*) say dependents "$(dependents "$unit")" ;;
  esac
  drop_ins
  starts=$program
  # A brief look knows the directory, and the program is not looked at; only files with settings may be new.
  case $brief$properties in
    *config-file* | *ETCD_CONFIG_FILE*) found=$(hints "$properties") ;;
    /*'"EnvironmentFiles" a(sb) 0 '*) found= ;;
    *) found=$(hints "$properties") ;;
  esac
  case $unit$properties in
    kubelet.service*) describe_pod "$properties" ;;
    *docker\"* | *podman\"*) describe_container "$properties" ;;
  esac
  while [ -n "$found" ]; do
    hint=${found%%"$newline"*}
    case $found in *"$newline"*) found=${found#*"$newline"} ;; *) found= ;; esac
    case $hint in
      'program '*) starts=${hint#* } ;;
      'directory '*) directories="$directories$newline${hint#* }" ;;
      'settings '*) settings "${hint#* }" ;;
      'config '*) config "${hint#* }" ;;
      'script '*) [ -n "$brief" ] || script "${hint#* }" given ;;
      'certificate '*) [ -n "$brief" ] || certificate "${hint#* }" ;;
    esac
  done
  [ -n "$brief" ] || { tools; version "$starts"; }
  # In a run somebody listens to the journal.
  [ -n "$1$brief" ] || last_lines
fi

# A holder that has outlived the reading of the unit was not merely its last start.
for pid in $known; do [ ! -d "/proc/$pid" ] || say living-holder "$pid"; done

# Settings files of ours that a drop-in of ours names; stored plans may have theirs in /run/quorate.
for file in /run/quorate-settings/zz-quorate-* /run/quorate/zz-quorate-*; do
  [ ! -f "$file" ] || say settings-of-ours "$(sha256sum -- "$file")"
done

# The free space where a directory is or would be.
free() {
  near=$1
  until [ -d "$near" ]; do near=${near%/*}; near=${near:-/}; done
  say free "$(stat -f -c '%a %S' -- "$near")"
}

# Says so if this file system belongs under the directory and is not mounted: whether its device is there, the device, its
# place, and the unit that names it.
missing() { # DIRECTORY DEVICE PLACE UNIT
  [ -n "$3" ] || return 0
  case $1/member in "$3" | "$3"/*) ;; *) return 0 ;; esac
  [ -n "$mounted" ] || mounted=$newline$(awk '!/ - autofs / { print $5 }' "$mounts")$newline
  case $mounted in *"$newline$3$newline"*) return 0 ;; esac
  name=${2#*=}; name=${name#\"}; name=${name%\"}
  case $2 in
    UUID=*) device=/dev/disk/by-uuid/$name ;; LABEL=*) device=/dev/disk/by-label/$name ;;
    PARTUUID=*) device=/dev/disk/by-partuuid/$name ;; PARTLABEL=*) device=/dev/disk/by-partlabel/$name ;;
    /*) device=$2 ;; *) device=/ ;;
  esac
  if [ -e "$device" ]; then say absent-mount "yes $2 $3 $4"; else say absent-mount "no $2 $3 $4"; fi
}

# By the lines of FSTAB, then by mount units, which are called after their place: - for each slash, \x2d for a -.
absent() { # DIRECTORY FSTAB MOUNTS
  mounts=$3 mounted='' IFS=" $tab"
  [ ! -f "$2" ] || while read -r what place rest; do
    case $what in '#'*) ;; *) missing "$1" "$what" "${place%/}" '' ;; esac
  done < "$2"
  escaped='' place=/ rest=${1#/}/member/
  while [ -n "$rest" ]; do
    byte=${rest%"${rest#?}"}
    rest=${rest#?}
    case $byte in
      /) mount_unit "$1"; escaped=$escaped- ;;
      -) escaped="$escaped\\x2d" ;; +) escaped="$escaped\\x2b" ;; @) escaped="$escaped\\x40" ;;
      *) escaped=$escaped$byte ;;
    esac
    place=$place$byte
  done
  IFS=$newline
}
mount_unit() {
  for root in $roots; do
    # What a generator makes comes from /etc/fstab.
    case $root in */generator*) continue ;; esac
    [ -e "$root/$escaped.mount" ] || continue
    what=
    while IFS= read -r line; do case $line in What=*) what=${line#What=} ;; esac; done < "$root/$escaped.mount"
    [ -z "$what" ] || missing "$1" "$what" "$place" "$escaped.mount"
    break
  done
}

# A log apart from its data (--wal-dir) is renamed together with `member`, and counts as a part of it.
log_apart() {
  say log-apart "$1"
  [ -n "$brief" ] || absent "$1" /etc/fstab /proc/self/mountinfo
  for file in "$1" "$1".quorate-*; do [ ! -d "$file" ] || say entry "member${file#"$1"}"; done
}

# A data directory.
describe() {
  say directory "$1"
  [ -n "$brief" ] || { free "$1"; absent "$1" /etc/fstab /proc/self/mountinfo; }
  [ -z "${QUORATE_WAL:-}" ] || log_apart "$QUORATE_WAL"
  for file in "${QUORATE_WAL:-$1/member/wal}"/*.wal; do
    [ ! -f "$file" ] || say wal "$(head -c 256 -- "$file" | base64)"
    break
  done
  [ -d "$1" ] || return 0
  # The directory itself, the member's, then its files: when they were born and last written, and the blocks of a copy.
  say mode "$(stat -L -c '%a %U %W %Y %b' -- "$1" "$1"/member "$1"/member/*/* ${QUORATE_WAL:+"$QUORATE_WAL"/*} 2>/dev/null)"
  count=0
  for file in "$1"/* "$1"/.[!.]*; do
    if [ -e "$file" ] || [ -L "$file" ]; then say entry "${file##*/}"; count=$((count + 1)); fi
    [ $count -lt 500 ] || break
  done
}

# The one we were told, else each that the settings mention; the caller knows which one counts.
[ -z "$directory" ] || directories=$directory
known=$newline
IFS=$newline
for found in $directories; do
  found=${found%/}
  case $known in *"$newline$found$newline"*) continue ;; esac
  known=$known$found$newline
  case $found in /*[!A-Za-z0-9._/@:+-]* | *..* | *//* | */) ;; /?*) describe "$found" ;; esac
done
[ -n "$brief" ] || say clock "$(date +%s.%N)"
say end yes
