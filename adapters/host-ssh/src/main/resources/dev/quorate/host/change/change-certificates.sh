# change-certificates.sh MODE SUFFIX HOW VARIABLES FILES: works on a member's keys and certificates. FILE.new is a new one
# that etcd does not use yet, and FILE.SUFFIX is the old one. Exit 3: no, and nothing was changed; 4: half done.
#   kubeadm   has kubeadm make the new files; HOW is its folder of certificates
#   command   has the command HOW make them; it gets the VARIABLES
#   install   keeps the old files, and puts the new ones in their place
#   restore   the opposite of install
#   discard   removes the new files
PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin:/opt/bin:/snap/bin; export PATH
set -u
mode=$1 suffix=$2 how=$3 variables=$4
# shellcheck disable=SC2086  # paths without blanks
set -- $5
no() { echo "$1" >&2; exit 3; }
half() { echo "$1" >&2; exit 4; }
# etcd's user may own the folder. So no link is followed but one of root's, and a copy never goes into a file that is there.
copy() { LC_ALL=C dd status=none bs=64K iflag=nofollow oflag=nofollow "$@"; }
real() { if [ -L "$1" ] && [ "$(stat -c %u -- "$1")" = 0 ]; then readlink -f -- "$1"; else echo "$1"; fi; }
save() { rm -f -- "$2.part" && copy if="$(real "$1")" of="$2.part" conv=excl,fsync && mv -fT -- "$2.part" "$2"; } # FILE COPY
# A file is written over, not replaced: it keeps its owner, mode and label, and a container that mounts it sees the change.
overwrite() { [ -s "$1" ] && [ ! -L "$1" ] && copy if="$1" of="$(real "$2")" conv=fsync; } # SOURCE FILE
sum() { [ ! -f "$1" ] || sha256sum <"$1"; }
differs() { [ -e "$1" ] && [ "$(sum "$1")" != "$(sum "$2")" ]; }
drop_needless_copies() { for file; do differs "$file.$suffix" "$file" || rm -f -- "$file.$suffix"; done; }
keep() {
  for kept; do
    [ -e "$kept.$suffix" ] || save "$kept" "$kept.$suffix" || { rm -f -- "$kept.$suffix.part"; drop_needless_copies "$@"; no "$kept cannot be copied"; }
  done
}
discard() { for file; do rm -f -- "$file.new"; done; drop_needless_copies "$@"; }
put_back() {
  for file; do
    differs "$file.$suffix" "$file" || continue
    # A file that a full disk has left empty must not take the place of the new one.
    [ -e "$file.new" ] || [ ! -s "$file" ] || save "$file" "$file.new" || return
    overwrite "$file.$suffix" "$file" || return
  done
}

# etcd reads its files at each handshake, so what a program has written into them is moved to FILE.new at once. A second
# link to each file brings back the very file that a container may have mounted.
take_aside() {
  for file; do
    [ "$(stat -c %i -- "$file" 2>/dev/null)" = "$(stat -c %i -- "$file.$suffix.link" 2>/dev/null)" ] || [ ! -e "$file.$suffix.link" ] || {
      ! differs "$file" "$file.$suffix" || [ -e "$file.new" ] || save "$file" "$file.new" || return
      mv -fT -- "$file.$suffix.link" "$file" || return
    }
    rm -f -- "$file.$suffix.link"
  done
  put_back "$@"
}
# In a folder of its own, where a link stands for the CA's key.
with_kubeadm() {
  mkdir "$work/etcd" && ln -s "$how/etcd/ca.crt" "$how/etcd/ca.key" "$work/etcd/" || return
  for file; do
    case $file in *.crt) name=${file#"$how"/} ;; *) continue ;; esac
    cp -- "$file" "$work/$name" && timeout -k 2 30 kubeadm certs renew "$(echo "${name%.crt}" | tr / -)" --cert-dir "$work" || return
  done
  for file; do ! differs "$work/${file#"$how"/}" "$file" || save "$work/${file#"$how"/}" "$file.new" || return; done
}
# shellcheck disable=SC2086  # words without blanks
with_command() { env $variables timeout -k 2 120 sh -c "$how"; }
# shellcheck disable=SC2086  # paths without blanks
renew() {
  authorities=$(printf '%s\n' $variables | sed -n 's/^[A-Z_]*_CA_FILE=//p' | sort -u)
  # An earlier try may have been cut off.
  take_aside "$@" $authorities || half "the old files cannot be put back"
  discard "$@"
  keep "$@" $authorities
  for file in "$@" $authorities; do ln -P -- "$file" "$file.$suffix.link" 2>/dev/null; done
  work=$(mktemp -d) || no "there is no place for temporary files"
  trap 'rm -rf -- "$work"' EXIT
  # A program may print the key that it has made, so only its last complaints are passed on.
  "with_$mode" "$@" </dev/null >/dev/null 2>"$work/errors" 9<&-
  status=$?
  take_aside "$@" $authorities || half "the old files cannot be put back; they are there as FILE.$suffix"
  drop_needless_copies $authorities
  made=$(for file; do ! differs "$file.new" "$file" || printf ' %s' "$file.new"; done)
  [ "$status" != 0 ] || [ -z "$made" ] || { echo "made$made"; return; }
  discard "$@"
  [ "$mode" = kubeadm ] || mode='the renewal command'
  case $status in
    0) no "$mode made no new certificate" ;;
    124 | 137) no "$mode did not end in time" ;;
    *) no "$mode ended with status $status$(sed '/-----BEGIN/,/-----END/d; /^\s*$/d' "$work/errors" | tail -n 3 | cut -c 1-300 | sed '1s/^/: /')" ;;
  esac
}
activate() {
  keep "$@"
  for target; do
    ! differs "$target.new" "$target" || overwrite "$target.new" "$target" || {
      put_back "$@" || half "$target cannot be written; the old files are there as FILE.$suffix"
      drop_needless_copies "$@"
      no "$target.new cannot be put in place"
    }
  done
  discard "$@"
  echo "the old files are kept as FILE.$suffix"
}

echo begun
umask 077
cd /
{ command exec 9<"${1%/*}"; } 2>/dev/null || no "${1%/*} is missing"
flock -w 5 9 || no "another renewal is still running in ${1%/*}"
case $mode in
  kubeadm | command) renew "$@" ;;
  install) activate "$@" ;;
  restore) put_back "$@" || half "the old files cannot be put back; they are there as FILE.$suffix"; drop_needless_copies "$@" ;;
  discard) discard "$@" ;;
esac
