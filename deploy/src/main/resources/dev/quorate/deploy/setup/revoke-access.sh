#!/bin/sh
# Revokes what grant-access.sh gave Quorate: its SSH key, its sudoers file and its user.
# Written by `quorate init`. It deletes no user or file that existed before, and is safe to run again.
#
# Stop the bot first, because an SSH connection that is open stays open. Then run this on the bot's machine, as
# yourself. It logs in to each host at the end of this file with your own ssh:
#   sh revoke-access.sh
# Or copy it to one host, and run it there as root:
#   sh revoke-access.sh member|jump
set -eu

# The bot's public key, and its login on the etcd hosts and on jump hosts.
key='@KEY@'
member_user='@MEMBER_USER@'
jump_user='@JUMP_USER@'
# grant-access.sh has marked the users and sudoers files that it created.
mark='Created by quorate init'

fail() {
  echo "$0: $1" >&2
  exit 1
}

tell() { echo "$(uname -n): $1"; }

# Files in the user's home are written as that user, so that a symbolic link there cannot redirect root.
as_user() { runuser -u "$user" -- "$@"; }

remove_key() {
  # Find the user's authorized_keys.
  keys=$(getent passwd "$user" | cut -d: -f6)/.ssh/authorized_keys
  # Do nothing if the bot's key is not there.
  grep -qsF "$key" "$keys" || as_user grep -qsF "$key" "$keys" || return 0
  # Delete the lines with the bot's key, and no others.
  as_user sed -i --follow-symlinks "\\|$key|d" "$keys"
  tell "removed the bot's key from $keys."
}

remove_sudo_rule() {
  # This is the name that grant-access.sh gives the file.
  rule=/etc/sudoers.d/quorate-$(echo "${user#quorate-}" | tr . _)
  # Keep a file that somebody else wrote.
  grep -qsxF "# $mark" "$rule" || return 0
  # Delete the file.
  rm "$rule"
  tell "removed $rule."
}

remove_user() {
  # Keep a user that existed before.
  if [ "$(getent passwd "$user" | cut -d: -f5)" != "$mark" ]; then
    tell "kept the user $user and its other sudo rules, because grant-access.sh did not create them."
    return
  fi
  # Delete the user and its home directory, also while its last login is still closing.
  errors=$(userdel --force --remove "$user" 2>&1) || fail "$errors"
  tell "removed the user $user."
}

# A start lock keeps a retired or stopped etcd from starting, so it stays. So do backups of data and certificates.
list_leftovers() {
  for lock in /etc/systemd/system.control/*.d/zz-locked-by-quorate.conf; do
    [ -e "$lock" ] || continue
    tell "kept $lock, which keeps etcd from starting. To lift that lock, delete the file and run systemctl daemon-reload."
  done
  manifest=/etc/kubernetes/manifests/etcd.yaml
  [ ! -d "$manifest" ] || tell "kept the directory $manifest, which keeps etcd's pod from starting. The manifest is /etc/kubernetes/etcd.yaml."
  # Search where etcd's files usually are.
  find /var/lib /etc /opt /srv -maxdepth 4 -name '*.quorate-[0-9]*' ! -name '*.cksum' ! -name '*.sha256' -prune -print 2>/dev/null |
    while read -r backup; do tell "kept the backup $backup."; done
}

# With arguments, this is the part that runs on a host, as root.
if [ $# -gt 0 ]; then
  PATH=$PATH:/usr/sbin:/sbin
  [ "$(id -u)" = 0 ] || fail 'with arguments, this script must run as root.'
  cd /
  case $1 in
    member) user=$member_user ;;
    jump) user=$jump_user ;;
    *) fail 'the argument must be member or jump.' ;;
  esac
  [ "$1" = jump ] || list_leftovers
  if ! id "$user" >/dev/null 2>&1; then
    remove_sudo_rule
    tell "there is no user $user."
    exit
  fi
  remove_key
  # A second Quorate may use the same login with a key of its own.
  if as_user grep -qs '^restrict,.* quorate$' "$keys"; then
    tell "kept the user $user and its rights, because $keys has the key of another Quorate."
    exit
  fi
  remove_sudo_rule
  remove_user
  exit
fi

# Without arguments, it sends its own text to each host. sudo may ask for your password there.
script=$(sed "s/'/'\\\\''/g" "$0")
failed=

# A host that fails does not keep the others from being done.
on_host() { # member|jump SSH-ARGUMENT...
  role=$1
  shift
  ssh -t "$@" "\$([ \"\$(id -u)\" = 0 ] || echo sudo) sh -c '$script' revoke-access.sh $role" || failed="$failed [ssh $*]"
}

# @HOSTS@

[ -z "$failed" ] || fail "Quorate may still have access at$failed. Correct the errors above, and run this script again."
