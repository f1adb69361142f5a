# change-certificates.sh MODE SUFFIX HOW VARIABLES FILES: works on a member's keys and certificates. FILE.new is a new one
# that etcd does not use yet, and FILE.SUFFIX is the old one. For a link that a renewal has moved, these are LINK.quorate-new
# and LINK.SUFFIX.old. Exit 3: no, and nothing was changed; 4: half done.
#   kubeadm   has kubeadm make the new files; HOW is its folder of certificates
#   command   has the command HOW make them; it gets the VARIABLES
#   install   keeps the old files, and puts the new ones in their place
#   restore   the opposite of install
#   discard   removes the new files
PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin:/opt/bin:/snap/bin; export PATH
set -u
mode=$1 suffix=$2 how=$3 variables=$(echo "$4" | tr ' ' '\n')
# shellcheck disable=SC2046  # paths without blanks
set -- $(echo "$5" | tr ' ' '\n')
authorities=$(echo "$variables" | sed -n 's/^[A-Z_]*_CA_FILE=//p' | sort -u)
work=$(readlink -f /var/tmp)/$suffix.$(echo "${1%/*}" | sha256sum | cut -c 1-16)
no() { echo "$1" >&2; exit 3; }
half() { echo "$1" >&2; exit 4; }

# Prints the path without links, if root may follow them. A link that passed before the renewal program ran still does.
real() (
  way=$(walk "$1") || return
  for link in $(foreign_links "$way"); do
    if [ ! -e "$work/ready" ] || ! is_same_link "$link"; then echo "$link is a link to a file of another user" >&2; return 1; fi
  done
  end_of "$way"
)
ways() { for path; do walk "$path"; done | cut -d ' ' -f 2- | awk '!seen[$0]++'; }
# Adds the links that lead from the same folder into the same archive, because a tool such as certbot moves them together.
names() {
  for name in $(ways "$@"); do
    printf '%s\n' "$name"
    [ -f "$name" ] || continue
    target=$(readlink -- "$name") || continue
    find "${name%/*}/" -maxdepth 1 -xtype f -lname "${target%/*}/*" ! -name '*.quorate-*' ! -name "*$IFS*"
  done | awk '!seen[$0]++'
}
# etcd's user may own the folder. So a copy follows no link that `real` has not passed, and never goes into a file that is there.
copy() { LC_ALL=C dd status=none bs=64K iflag=nofollow oflag=nofollow "$@"; }
save() { from=$(real "$1") && rm -f -- "$2.part" && copy if="$from" of="$2.part" conv=excl,fsync && mv -fT -- "$2.part" "$2"; } # FILE COPY
# A file is written over, not replaced: it keeps its owner, mode and label, and a container that mounts it sees the change.
overwrite() { [ -s "$1" ] && [ ! -L "$1" ] && to=$(real "$2") && copy if="$1" of="$to" conv=fsync; } # SOURCE FILE
sum() { [ ! -f "$1" ] || sha256sum <"$1"; }
differs() { [ -e "$1" ] && [ "$(sum "$1")" != "$(sum "$2")" ]; }
drop_needless_copies() { for file; do differs "$file.$suffix" "$file" || rm -f -- "$file.$suffix"; done; }
keep() {
  for kept; do
    [ -e "$kept.$suffix" ] || save "$kept" "$kept.$suffix" || { rm -f -- "$kept.$suffix.part"; drop_needless_copies "$@"; no "$kept cannot be copied"; }
  done
}
waiting_links() { for name in $(names "$@"); do [ ! -e "$name.quorate-new" ] || printf '%s\n' "$name"; done; }
discard() {
  for name in $(waiting_links "$@"); do rm -f -- "$name.quorate-new"; done
  for file; do rm -f -- "$file.new"; done
  drop_needless_copies "$@"
}

# LINK.IN takes the place of LINK, which stays as LINK.OUT. If that changes a file's folder, its copies move along.
move_links() { # IN OUT FILE...
  in=$1 out=$2; shift 2
  places=$(for file; do printf '%s\n' "$(readlink -f -- "${file%/*}")/${file##*/}"; done)
  for name in $(names "$@"); do
    [ ! -e "$name.$in" ] || { rm -f -- "$name.$out" && ln -PT -- "$name" "$name.$out" && mv -fT -- "$name.$in" "$name"; } || return
  done
  for place in $places; do
    [ "$(identify "${place%/*}/")" = "$(identify "${1%/*}/")" ] || for ending in new "$suffix"; do
      [ ! -e "$place.$ending" ] || { real "$1" >/dev/null && mv -fT -- "$place.$ending" "$1.$ending"; } || return
    done
    shift
  done
}
put_back() {
  for file; do
    # A file that a full disk has left empty must not take the place of the new one.
    ! differs "$file.$suffix" "$file" || [ -e "$file.new" ] || [ ! -s "$file" ] || save "$file" "$file.new" || return
  done
  move_links "$suffix.old" quorate-new "$@" || return
  for file; do ! differs "$file.$suffix" "$file" || overwrite "$file.$suffix" "$file" || return; done
}
activate() {
  keep "$@"
  # Where a link leads may have changed since the check, so each file is compared with what was checked.
  [ -z "$(waiting_links "$@")" ] || for file; do [ -e "$file.new" ] || save "$file" "$file.new" || no "$file cannot be copied"; done
  move_links quorate-new "$suffix.old" "$@" || give_up "a link cannot be moved" "$@"
  for new; do ! differs "$new.new" "$new" || overwrite "$new.new" "$new" || give_up "$new.new cannot be put in place" "$@"; done
  discard "$@"
  echo "the old files are kept as FILE.$suffix"
}
give_up() { # WHY FILE...
  why=$1; shift
  put_back "$@" || half "$why; the old files are there as FILE.$suffix"
  drop_needless_copies "$@"
  no "$why"
}

# Before 1.20, the command is `kubeadm alpha certs`. kubeadm first asks the API server for its settings, which may hang.
# After one such wait it goes without, so that four certificates fit into the step's 150 s.
run_kubeadm() { # NAME
  # shellcheck disable=SC2086  # empty, or one word
  timeout -k 2 "$seconds" kubeadm $alpha certs renew "$1" --cert-dir "$work/pki" $offline 2>"$work/errors" && return
  ended=$?
  if [ -z "$alpha" ] && grep -qE 'unknown (command|flag)' "$work/errors"; then alpha=alpha
  elif [ -z "$offline" ] && { [ $ended = 124 ] || [ $ended = 137 ]; }; then
    seconds=15 offline="--kubeconfig$IFS$work/none"
    note='; the API server did not answer, so kubeadm used its default key type and validity'
  else return $ended
  fi
  run_kubeadm "$1"
}
# In a folder of its own, where a link stands for the CA's key. Up to 1.24, kubeadm may renew the files in place instead.
with_kubeadm() {
  seconds=30 alpha='' offline=''
  mkdir -p "$work/pki/etcd" && ln -s "$how/etcd/ca.crt" "$how/etcd/ca.key" "$work/pki/etcd/" || return
  for file; do
    case $file in *.crt) name=${file#"$how"/} ;; *) continue ;; esac
    cp -- "$(content_of "$file")" "$work/pki/$name" && run_kubeadm "$(echo "${name%.crt}" | tr / -)" || return
  done
  for file; do
    made=$work/pki/${file#"$how"/}
    ! differs "$made" "$(content_of "$file")" || save "$made" "$file.new" || return
  done
}
# shellcheck disable=SC2086  # a list
with_command() { env $variables timeout -k 2 120 sh -c "$how"; }
# shellcheck disable=SC2086  # a list
renew() {
  put_back "$@" $authorities || half "the old files cannot be put back"
  discard "$@"
  remember "$@" || { for file in "$@" $authorities; do rm -f -- "$file.$suffix.link"; done; no "the old files cannot be copied to $work"; }
  note='' status=0
  # A program may print the key that it has made, so only its last complaints are passed on.
  "with_$mode" "$@" </dev/null >/dev/null 2>"$work/errors" 8<&- 9<&- || status=$?
  [ $status != 0 ] || collect "$@" || status=unread
  take_aside $status || half "the old files cannot be put back; their copies are in $work"
  [ $status != 0 ] || for file in "$@" $authorities; do
    new=$(content_of "$file").new
    [ ! -e "$new" ] || ! differs "$new" "$file.new" || save "$new" "$file.new" || status=unread
  done
  made=$(for file; do ! differs "$file.new" "$file" || printf ' %s' "$file.new"; done)
  [ $status != 0 ] || [ -z "$made" ] || { echo "made$made$note"; return; }
  discard "$@"
  [ "$mode" = kubeadm ] || mode='the renewal command'
  case $status in
    0) no "$mode made no new certificate" ;;
    unread) no "the files that $mode made cannot be copied" ;;
    124 | 137) no "$mode did not end in time" ;;
    *) no "$mode ended with status $status$(sed '/-----BEGIN/,/-----END/d; /^\s*$/d' "$work/errors" | tail -n 3 | cut -c 1-300 | sed '1s/^/: /')" ;;
  esac
}

echo begun
umask 077
cd /
case $mode in kubeadm | command) mkdir -p -- "$work" || no "there is no place for temporary files" ;; esac
if [ -e "$work" ]; then
  [ "$(stat -c %u:%a -- "$work")" = "$(id -u):700" ] || no "$work belongs to somebody else"
  exec 8<"$work"
  flock -w 5 8 || no "another renewal is still running in ${1%/*}"
  trap '[ -e "$work/ready" ] || rm -rf -- "$work"' EXIT
  # An earlier try was cut off.
  [ ! -e "$work/ready" ] || take_aside cut || half "the old files cannot be put back; their copies are in $work"
  find "$work" -mindepth 1 -delete
fi
{ command exec 9<"${1%/*}"; } 2>/dev/null || no "${1%/*} is missing"
flock -w 5 9 || no "another renewal is still running in ${1%/*}"
case $mode in
  kubeadm | command) renew "$@" ;;
  install) activate "$@" ;;
  restore) put_back "$@" || half "the old files cannot be put back; they are there as FILE.$suffix"; drop_needless_copies "$@" ;;
  discard)
    [ -z "$(waiting_links "$@")" ] || echo "the links lead to the old files; the new ones stay where the renewal command put them, and a tool such as certbot links to them at its next run"
    discard "$@" ;;
esac
