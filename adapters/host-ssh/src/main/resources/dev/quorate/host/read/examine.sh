# examine.sh UNIT DIRECTORY PID PORTS CONTAINER PEER-PORTS FILES USER NEEDS NAMES SETTINGS PEERS [CERTIFICATE...]: what may explain why etcd ails here. Changes nothing.
# An empty argument is "not known". CONTAINER is an engine, perhaps with a name, whose log is not in the journal.
# Prints pairs of NUL-ended texts, as look.sh does. Whatever may hang has a time limit, and the data's disk comes last.
PATH=/usr/sbin:/usr/bin:/sbin:/bin:/usr/local/bin:/opt/bin; export PATH
LC_ALL=C; export LC_ALL
set -u
unit=$1 directory=$2 pid=$3 ports=$4 container=$5 peer_ports=$6 setup=$7 user=$8 needs=$9 names=${10} settings_files=${11} peers=${12}
shift 12
entries=--unit=$unit own='' age=

say() { printf '%s\0' "$@"; }

# Begins a part of the report. A time limit that expires in it is reported through descriptor 3, past any pipe.
reading() { part=$1; say reading "$part"; }
exec 3>&1
in_time() {
  timeout -k 0.2 "$@" 3>&-
  status=$?
  case $status in 124 | 137) say late "${part:-}" >&3 ;; esac
  return $status
}
briefly() { in_time "$@" 2>/dev/null; }
journal() { briefly 1 journalctl --quiet --no-pager --all --output=short-unix "$@"; }

# The last lines of a log whose text begins after WORDS words. One crash of a Go program prints hundreds of stack frames;
# only the first of the database library in the crashed goroutine is kept, since it tells a damaged file from a bug. A long
# line is cut between two words, so that no half of a secret is left, which nobody would recognize. The line with
# which etcd last ended stays until etcd is ready again, and so does the mark of the start that followed it.
digest() { # WORDS LINES
  tr -d '\000' | awk -v words="$1" -v lines="$2" '
    { text = $0; for (i = 0; i < words; i++) sub(/^[^ ]* ?/, "", text) }
    text ~ /^(panic|fatal error|unexpected fault)/ { crashed = 2 }
    crashed && text ~ /^goroutine [0-9]/ { crashed-- }
    crashed && text ~ /^[^ (]*\/b?bolt[.\/]/ { crashed = 0; kept[++n] = $0; next }
    /^[ \t]/ || text ~ /^([ \t]|$|goroutine [0-9]|created by |runtime stack:|[a-z0-9]+ +0x[0-9a-f]+$|[^ ]+\(.*\)$)/ { next }
    length > 1200 { $0 = substr($0, 1, 1200); sub(/[^ ,]*$/, "") }
    { kept[++n] = $0 }
    text ~ /"level":"(fatal|panic)"|^[^ ]*\t(fatal|panic)\t| C \| |^(panic|fatal error): |has been permanently removed/ { fatal = n; start = 0 }
    fatal && text ~ /^Start(ing|ed) |["\t]Running: |etcd Version: |configuring peer listeners/ && !start { start = n }
    text ~ /ready to serve client requests|serving client traffic/ { fatal = start = 0 }
    END { for (i = 1; i <= n; i++) if (i > n - lines || i == fatal || i == start) print kept[i] }' | tail -c 150000
}

# kubelet keeps a file for the running container and one for the container before it.
pod_logs() {
  ls -t /var/log/pods/kube-system_etcd-*/etcd/*.log 2>/dev/null | head -n 2 | while IFS= read -r file; do
    say container "$(tail -n 2000 -- "$file" | digest 3 150)"
  done
}

container_log() {
  engine=${container%% *} name=${container#* }
  [ "$name" != "$engine" ] ||
    name=$(briefly 1 "$engine" ps --all --format '{{.ID}} {{.Image}}' | awk '$2 ~ /(^|\/)etcd([:@]|$)/ { print $1; exit }')
  [ -z "$name" ] || say container "$(in_time 1 "$engine" logs --timestamps --tail 2000 "$name" 2>&1 | digest 1 300)"
}

kubelet_log() {
  say kubelet "$(journal --lines=500 --unit=kubelet.service |
    grep -E ' systemd\[|command failed|[Ff]ailed to run [Kk]ubelet|: [EF][0-9]{4} .*(manifests/etcd|kube-system/etcd-)' | digest 3 30)"
}

logs() {
  case $unit:$container in
    kubelet.service:*) pod_logs; kubelet_log ;;
    # A look finds neither a pod whose manifest is gone or broken, nor a container that has ended. A docker that is not
    # running would be started by the question.
    :)
      pod_logs
      kubelet_log
      say files "$(stat -L -c '%s %n' /etc/kubernetes/manifests /etc/kubernetes/manifests/etcd.yaml /var/lib/etcd*/member/wal/*.wal 2>/dev/null)"
      [ ! -f /run/docker.pid ] || { container=docker; container_log; }
      ;;
    :*) container_log ;;
    *)
      [ "${pid:-0}" != 0 ] || entries=$(unit_entries "$unit" 3>&-)
      # shellcheck disable=SC2086  # words without blanks
      own=$(journal --lines=1500 $entries | digest 3 300)
      say journal "$own"
      case $pid:$own in
        *'ready to serve client requests'* | *'serving client traffic'*) ;;
        0:*) say ready "$(briefly 0.5 journalctl --quiet --no-pager --output=short-unix --unit="$unit" --reverse --lines=1 \
          --grep='ready to serve client requests|serving client traffic' | cut -d . -f 1)" ;;
      esac
      # With the journal as its log driver, a container's lines are there already.
      case $own in *'"caller":"'*) ;; *) [ -z "$container" ] || container_log ;; esac
      ;;
  esac
  say kernel "$(journal --dmesg --lines=1000 --since=-24h |
    grep -E 'Killed process [0-9]+ \(etcd|task etcd[^ ]* blocked|I/O error|-fs error|[Rr]emounting filesystem read-only|XFS.*([Cc]orrupt|[Ss]hut)' |
    digest 3 20)"
}

# The main process of a container's unit is not etcd, but etcd holds the ports.
process() {
  filter=
  for port in $ports; do filter="${filter:+$filter or }sport = :$port"; done
  listeners=$(briefly 1 ss -Htlnp "( $filter )")
  say listeners "$listeners"
  case $(cat "/proc/$pid/comm" 2>/dev/null) in
    etcd | etcd2) ;;
    *) pid=$(printf '%s\n' "$listeners" | sed -n 's/.*(("etcd2\?",pid=\([0-9]*\).*/\1/p; T; q') ;;
  esac
  age=$(ps -o etimes= -p "$pid" 2>/dev/null) || return 0
  set -- "/proc/$pid/fd"/*
  say process "$(grep -hE '^(Pid:|State:|VmRSS:|RssAnon:|Max open files)' "/proc/$pid/status" "/proc/$pid/limits"; echo "open $#"; echo "started $((now - age))")"
  group=/sys/fs/cgroup$(sed -n 's/^0:://p' "/proc/$pid/cgroup")
  say group "$(cat "$group/cgroup.events" "$group/cpu.stat" "$group/cpu.max" 2>/dev/null)"
  say limits "memory.max=$(cat "$group/memory.max" 2>/dev/null)"
}

# When etcd became ready and ended in the last half hour, newest first. One that has run for ten minutes has calmed down.
lifecycle() {
  case $unit in '' | kubelet.service) return 0 ;; esac
  [ "${age:-600}" -lt 600 ] || return 0
  say lifecycle "$(timeout -k 0.2 0.5 journalctl --quiet --no-pager --all --output=short-unix --unit="$unit" --since=-30min --reverse 2>/dev/null 3>&- |
    grep -E 'ready to serve client requests|serving client traffic| systemd\[1\]: ' | cut -c 1-400 | head -n 300)"
}

connections() {
  filter=
  for port in $peer_ports; do filter="${filter:+$filter or }sport = :$port or dport = :$port"; done
  [ -z "$filter" ] || say connections "$(briefly 1 ss -Htin "( $filter )" | head -n 400)"
}

# Reads KIB PATH, and adds each directory such as /var/backups/ that has several. Being named invites a deletion, so
# the member's own files and the installed programs are left out.
add_directories() {
  awk -v data="$directory/member" -v wal="$wal" '
    { path = substr($0, length($1) + 2) }
    index(path, data) == 1 || index(path, wal) == 1 || path ~ "^/(usr|lib|boot)/" { next }
    { print }
    match(path, "^/[^/]+/[^/]+/") { top = substr(path, 1, RLENGTH); kib[top] += $1; files[top]++ }
    END { for (top in kib) if (files[top] > 2 && index(data, top) != 1 && index(wal, top) != 1) printf "%.0f %s\n", kib[top], top }'
}

# The usual suspects are searched first, because the time may not be enough for a whole disk.
largest() { # DIRECTORY MOUNT-POINT
  device=$(stat -c %d -- "$1") top=$2
  set -- "$1"
  for place in /var/log /var/tmp /tmp /var/backups /root /home /var/lib "$top"; do
    [ "$(stat -c %d -- "$place" 2>/dev/null)" != "$device" ] || set -- "$@" "$place"
  done
  timeout -k 0.2 0.4 stdbuf -oL find "$@" -xdev -type f -size +4M -printf '%k %p\n' 2>/dev/null 3>&- |
    sort -u | add_directories | sort -rn | head -n 5 | while read -r kib file; do printf '%s %s\n' "$((kib * 1024))" "$file"; done
}

# A disk that does not answer is not touched again. Its mount is reported without facts.
disk() { # DIRECTORY
  near=$1
  until [ -d "$near" ]; do near=${near%/*}; near=${near:-/}; done
  space=$(briefly 1 stat -f -c '%S %b %a %c %d %f' -- "$near") || { say mount "$near"; return 0; }
  mount=$(briefly 1 findmnt --noheadings --raw --output TARGET,SOURCE,OPTIONS --target "$near" | tail -n 1)
  [ "$mount" != "$known" ] || return 0
  known=$mount
  say disk "${space% *} $mount"
  # shellcheck disable=SC2086  # numbers
  set -- $space
  say reserved "$((($6 - $3) * $1)) ${mount%% *}"
  [ $(($3 * 4)) -ge "$2" ] || say largest-on "${mount%% *}" largest "$(largest "$near" "${mount%% *}")"
  mount=${mount%% *}
  mount_points="$mount_points ${mount:-$near}"
}

# The space that these files or directories take on the disk that was described last. On overlayfs, `du -x` would skip all files.
parts() { # KIND PATH...
  kind=$1
  shift
  total=$(timeout -k 0.2 0.5 du -cslHB1 -- "$@" 2>/dev/null 3>&- | sed -n 's/\ttotal$//p')
  [ -z "$total" ] || say part "$kind $total ${known%% *}"
}

# The first line of fstab for a mount point, which is the one that systemd takes, as NUMBER SOURCE TYPE OPTIONS. With
# MARK #, the last such line that is commented out. findmnt knows the lines that lead there through a link.
fstab_line() { # MOUNT-POINT MARK
  written=$(briefly 0.5 findmnt --fstab --tab-file "$etc/fstab" --noheadings --raw --output TARGET --mountpoint "$1" | head -n 1)
  [ ! -f "$etc/fstab" ] || awk -v place="$1" -v written="${written%/}" -v mark="$2" '
    { commented = sub(/^[ \t]*#+/, ""); target = $2; sub(/\/+$/, "", target) }
    commented == (mark != "") && NF > 2 && target ~ /^\// && (target == place || target == written) {
      found = NR " " $1 " " $3 " " (NF > 3 ? $4 : "defaults")
      if (!commented) exit
    }
    END { print found }' "$etc/fstab"
}

# The same for a mount unit and its drop-ins, followed by the file that has What=.
unit_line() { # FILE NAME
  for file in "$1" "$etc/systemd/system/$2.d"/*.conf; do [ ! -f "$file" ] || grep -Hn '^[[:space:]]*\(What\|Type\|Options\) *=' "$file"; done |
    awk '{ split($0, at, ":"); value = $0; sub(/^[^=]*= */, "", value); sub(/[ \t]+$/, "", value) }
      at[3] ~ /What *=/ { what = at[2] " " value; file = at[1] } at[3] ~ /Type *=/ { type = value } at[3] ~ /Options *=/ { options = value }
      END { if (file) print what, (type ? type : "auto"), (options ? options : "defaults"), file }'
}

# What a boot would mount there, by the files on the disk: systemd may not have read them again. A unit in /etc
# overrides fstab, and fstab overrides the unit of a package.
boot_entry() { # MOUNT-POINT NAME
  entry=$(fstab_line "$1" '')
  say fstab "$entry" commented "$(fstab_line "$1" '#')"
  for folder in "$etc/systemd/system" /usr/local/lib/systemd/system /usr/lib/systemd/system /lib/systemd/system; do
    for link in "$folder"/*.wants/"$2" "$folder"/*.requires/"$2"; do [ ! -L "$link" ] || say linked yes; done
    if [ -e "$folder/$2" ] && { [ -z "$entry" ] || [ "$folder" = "$etc/systemd/system" ]; }; then
      [ -s "$folder/$2" ] || say masked "$folder/$2"
      entry=$(unit_line "$folder/$2" "$2")
      say unit "$entry"
    fi
  done
}

# The directory of which this mount is a bind mount, if another mount shows it.
bind_origin() { # MOUNT-POINT
  briefly 0.5 findmnt --noheadings --raw --output TARGET,MAJ:MIN,FSROOT | awk -v place="$1" '
    { target[NR] = $1; device[NR] = $2; root[NR] = $3; sub(/\/$/, "", target[NR]); sub(/\/$/, "", root[NR]) }
    $1 == place { own = NR }
    END { for (i = 1; own && i <= NR; i++) if (device[i] == device[own] && index(root[own] "/", root[i] "/") == 1) {
      path = target[i] substr(root[own], length(root[i]) + 1)
      if (index(path "/", place "/") != 1) { print path; exit }
    } }'
}

# What is mounted now, and what it takes to compare that with the entry.
mounted_now() { # MOUNT-POINT
  mounted=$(briefly 0.5 findmnt --noheadings --raw --nofsroot --output SOURCE,FSTYPE,FSROOT,OPTIONS --mountpoint "$1" | tail -n 1)
  device=${mounted%% *}
  say mounted "$mounted" origin "$(bind_origin "$1")" inode "$(briefly 0.5 stat -L -c %d:%i -- "$1")"
  case $mounted in
    *' zfs '*) say zfs "$(briefly 0.5 zfs get -H -o value canmount,mountpoint "$device"; briefly 0.5 systemctl is-enabled zfs-mount.service)" ;;
    *' btrfs '*) say default-subvolume "$(briefly 0.5 btrfs subvolume get-default "$1" | cut -d ' ' -f 2)" ;;
  esac
  case $device in /dev/*) ;; *) return 0 ;; esac
  say device "$(briefly 0.5 readlink -m -- "$device")" id "$(briefly 0.5 find -L /dev/disk/by-id -samefile "$device" | sort | head -n 1)" \
    devices "$(briefly 1 lsblk --noheadings --raw --output KNAME,TYPE,FSTYPE,UUID,LABEL,PARTUUID,PARTLABEL | head -n 2000)"
  case $device in
    /dev/loop*) say backing-file "$(cat "/sys/block/${device#/dev/}/loop/backing_file" 2>/dev/null)" ;;
    /dev/mapper/*) ! grep -qs "^[[:space:]]*${device##*/}[[:space:]]" "$etc/crypttab" || say crypttab yes ;;
  esac
}

# The facts that tell whether a boot would mount the same again. Sets `entry`.
describe_mount() { # MOUNT-POINT
  entry=''
  say mount "$1"
  name=$(briefly 0.5 systemd-escape --path --suffix=mount -- "$1") || return 0
  shown=$(briefly 1 env TZ=UTC systemctl show --property=ActiveEnterTimestamp,FragmentPath,SourcePath,WantedBy,RequiredBy,TriggeredBy -- "$name")
  since=$(printf '%s\n' "$shown" | sed -n 's/^ActiveEnterTimestamp=//p')
  [ -n "$since" ] || return 0
  say shown "$shown"
  for other in $(printf '%s\n' "$shown" | sed -n 's/^[A-Za-z]*By=//p' | tr ' ' '\n' | grep -v '\.target$' | head -n 8); do
    if [ "$other" = "$unit" ]; then say needed-by enabled; else say needed-by "$(briefly 0.5 systemctl is-enabled -- "$other")"; fi
  done
  mounted_now "$1"
  boot_entry "$1" "$name"
  what=${entry#* }
  what=${what%% *}
  case $what in
    /*) say resolved "$(briefly 0.5 readlink -m -- "$what")" source-inode "$(briefly 0.5 stat -L -c %d:%i -- "$what"; [ $? != 1 ] || echo missing)" ;;
  esac
  say mounted-since "$(date -d "$since" +%s)"
}

# Describes the mount that holds a path, the mounts above it, and those that hold the source of a bind mount or an image.
boot_mounts() { # PATH
  case $1 in /?*) ;; *) return 0 ;; esac
  place=$(briefly 1 findmnt --noheadings --raw --output TARGET --target "$1" | tail -n 1)
  case " / $described " in *" ${place:=$1} "*) return 0 ;; esac
  described="$described $place" what=''
  describe_mount "$place"
  case $what in /dev/*) what='' ;; /*) [ -e "$what" ] || what='' ;; esac
  set -- "${place%/*}" "$what"
  boot_mounts "$1"
  boot_mounts "$2"
}

# How starts failed in the first minutes of this boot, and which limits have ended etcd since.
failures() {
  booted=$((now - host_age))
  # shellcheck disable=SC2086  # words without blanks
  say failures "$(journal --since="@$booted" --until="@$((booted + 300))" --lines=2000 $entries | digest 3 2000 |
    grep -B 2 -E 'exited, code=exited, status=[1-9]|repeated too quickly|Failed to load environment' | tail -n 20
  journal --unit="$unit" --identifier=systemd --since=-7d --lines=200 | grep -E "result '(oom-kill|timeout)'|start operation timed out" | tail -n 10)"
}

# The log's directory in the data directory from which etcd last served, if that was another one and the log is still there.
left_behind() { # DIRECTORY; reads etcd's log, the newest line first
  former=$(sed -n '/ready to serve client requests\|serving client traffic/,$ { s/.*\("data-dir": \?"\|data dir = \)\(\/[^" ]*\).*/\2/p; T; q; }')
  former=${former%/}
  [ -z "$former" ] || [ "$(briefly 0.5 readlink -m -- "$former")" = "$(briefly 0.5 readlink -m -- "$1")" ] ||
    ! briefly 0.5 ls -- "$former/member/wal" | grep -q '\.wal$' ||
    say files "$(briefly 0.5 stat -L -c '%s %n' -- "$former/member/wal")"
}

# A log in the data directory that etcd does not read. An older one is only what a move to wal-dir has left.
misplaced_log() { # UNREAD USED
  newest=$(briefly 0.5 ls -tdL -- "$1"/*.wal "$2"/*.wal | head -n 1)
  [ "${newest%/*}" != "$1" ] || [ "$(briefly 0.5 readlink -m -- "$1")" = "$(briefly 0.5 readlink -m -- "$2")" ] ||
    say files "$(briefly 0.5 stat -L -c '%s %n' -- "$newest")"
}

# Prints each USE:PATH, and the directories on the way to it, also behind links.
with_directories() {
  for need; do
    echo "$need"
    for above in "${need#*:}" "$(briefly 0.5 readlink -m -- "${need#*:}")"; do
      while above=${above%/*}; [ -n "$above" ]; do echo "ENTER:$above"; done
    done
  done | sort -u
}

# Tests a descriptor that root has opened, so a closed directory does not hide which files in it are closed too.
# Only the real ids are the user's: access(2) goes by those, and the user cannot trace the process to read that descriptor.
access() { # USER GROUP GROUPS; reads USE:PATH
  while IFS=: read -r use path; do
    changed=$(briefly 0.5 stat -L -c %Z -- "$path")
    case $? in 0) ;; 1) echo "$use MISSING 0 $path"; continue ;; *) return 1 ;; esac
    [ -f "$path" ] || [ -d "$path" ] || continue
    case $use in READ) right=-readable ;; WRITE) right=-writable ;; *) right=-executable ;; esac
    answer=$(briefly 0.5 setpriv --ruid="$1" --rgid="$2" --groups="$3" -- \
      find -L /proc/self/fd/0 -maxdepth 0 "$right" -printf ALLOWED -o -printf DENIED <"$path") || return 1
    echo "$use $answer $changed $path"
  done
}

# Says nothing of a unit that sees other paths than we do, or has other rights than its user and groups.
rights() {
  settings=$(briefly 1 systemctl show \
    --property=WorkingDirectory,Group,SupplementaryGroups,DynamicUser,RootDirectory,RootImage,BindPaths,BindReadOnlyPaths,AmbientCapabilities -- "$unit") || return 0
  ! printf '%s\n' "$settings" | grep -qE '^(Root|Bind)[A-Za-z]*=.|^DynamicUser=yes|cap_dac_' || return 0
  groups=$(briefly 0.5 id -G -- "$user")
  case $? in 0) say user yes ;; 1) say user no; return ;; *) return 0 ;; esac
  needs="$needs $(printf '%s\n' "$settings" | sed -n 's,^WorkingDirectory=\(/[A-Za-z0-9_./-]*\)$,ENTER:\1,p')"
  more=$(printf '%s\n' "$settings" | sed -n 's/^[A-Za-z]*Groups\?=//p')
  for name in $more; do groups="$groups $(briefly 0.5 getent group -- "$name" | cut -d : -f 3)"; done
  # shellcheck disable=SC2086  # names without blanks
  found=$(with_directories $needs | access "$user" "${groups%% *}" "$(echo "$groups" | tr ' ' ,)") && say access "$found"
}

# Prints the number of the line and the name of each variable, flag, YAML key and directive that sets up etcd, and no value.
setting_names() {
  awk '
    /^[ \t]*[#;]/ { next }
    match($0, /^[ \t]*"?[a-z][a-z0-9-]*"?[ \t]*:/) {
      key = substr($0, 1, RLENGTH); gsub(/[ \t":]/, "", key)
      if (/^[^ \t]/) block = key; else if (block != "") key = block "." key
      print NR, key
    }
    match($0, /^(ExecStart|Image|User|WorkingDirectory|ReadWritePaths|Protect(System|Home))=/) { print NR, substr($0, 1, RLENGTH) }
    {
      text = " " $0
      while (match(text, /[ \t"\047=,[](--?[a-z][a-z0-9-]+|(ETCD_[A-Z0-9_]+|NO_PROXY|no_proxy)=)|name: *"?(ETCD_[A-Z0-9_]+|NO_PROXY|no_proxy)/)) {
        name = substr(text, RSTART + 1, RLENGTH - 1); text = substr(text, RSTART + RLENGTH - 1)
        sub(/^ame: *"?/, "", name); sub(/=$/, "", name); sub(/^--?/, "--", name)
        print NR, name
      }
    }'
}

# A unit that Quadlet has generated is edited in its source.
settings() { # FILE...
  paths=$(briefly 1 systemctl show --property=SourcePath,WorkingDirectory -- "$unit")
  say unit-paths "$paths"
  for file; do
    case $file in /run/systemd/generator*) file=$(printf '%s\n' "$paths" | sed -n 's/^SourcePath=//p') ;; esac
    [ ! -f "$file" ] || say setting-names "$(echo "$file"; briefly 0.5 head -c 65536 -- "$file" | setting_names | head -n 500)"
  done
}

unresolved() { # NAME...
  for name; do
    {
      briefly 0.5 getent hosts -- "$name" >/dev/null
      [ $? != 2 ] || say unresolved "$name"
    } &
  done
  wait
}

now=$(date +%s)
say '' '' clock "$now"
reading LOG
logs
reading PROCESS
# A key in the same file stays there.
for file; do
  [ ! -f "$file" ] || say certificate-file "$file" certificates \
    "$(sed -n '/^-----BEGIN CERTIFICATE-----/,/^-----END CERTIFICATE-----/p' "$file" | head -c 16384)"
done
say memory "$(grep '^Mem' /proc/meminfo)" addresses "$(ip -o address 2>/dev/null | head -n 500)"
case $unit in
  '' | kubelet.service) ;;
  *) say limits "$(briefly 1 systemctl show --property=MemoryMax,MemoryLimit,LimitDATA,LimitAS -- "$unit")" ;;
esac
process
connections
lifecycle
reading SETUP
host_age=$(ps -o etimes= -p 1 2>/dev/null)
# shellcheck disable=SC2086  # names without blanks
say age "$host_age" setup "$(briefly 1 stat -L -c '%Z %s %n' -- /etc/hosts $setup)"
case $own in *'lookup '*) names="$names $peers" ;; esac
# shellcheck disable=SC2086  # names without blanks
unresolved $names
[ -z "$needs" ] || rights
# shellcheck disable=SC2086  # names without blanks
[ -z "$settings_files" ] || settings $settings_files
[ -n "$directory" ] || { reading NOTHING; exit 0; }
reading DISK
known=none mount_points='' wal=${QUORATE_WAL:-$directory/member/wal}
disk "$directory"
parts DATABASE "$directory/member/snap/db"
parts RAFT_SNAPSHOTS "$directory/member/snap"/*.snap* "$directory/member/snap"/db?* "$directory/member/snap"/tmp*
parts SET_ASIDE "$directory"/member?*
disk "$wal"
parts WAL "$wal"
[ -z "${QUORATE_WAL:-}" ] || parts SET_ASIDE "$wal".*
reading FILES
say files "$(briefly 1 stat -L -c '%s %n' -- "$directory/member/snap/db" "$wal"/*.wal "$directory/member/snap"/*.snap* | head -n 100)"
[ -z "${QUORATE_WAL:-}" ] || misplaced_log "$directory/member/wal" "$wal"
# A container's paths are not the host's, and a member that listens has found its data.
[ -z "$unit" ] || [ "$unit" = kubelet.service ] || [ -n "$container$listeners" ] ||
  briefly 0.5 journalctl --quiet --no-pager --all --output=cat --unit="$unit" --reverse \
    --grep='ready to serve client requests|serving client traffic|starting an etcd server|data dir = ' | left_behind "$directory"
reading BOOT
etc=/etc described=''
for path in $mount_points; do boot_mounts "$path"; done
case $unit in
  '') ;;
  kubelet.service) say kubelet-enabled "$(briefly 0.5 systemctl is-enabled kubelet.service)" ;;
  *) [ -z "$host_age" ] || failures ;;
esac
reading NOTHING
