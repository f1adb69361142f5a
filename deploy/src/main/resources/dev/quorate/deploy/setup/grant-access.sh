#!/bin/sh
# Gives Quorate root on the etcd hosts: an SSH login that may use sudo without a password.
# Written by `quorate init`. It contains no secret. It stops at the first error, and is safe to run again.
#
# Run it on the bot's machine, as yourself. It logs in to each host at the end of this file with your own ssh:
#   sh grant-access.sh
# Or copy it to one host, and run it there as root with the arguments that the end of this file has for that host.
# FROM is the bot's IP address as that host sees it:
#   sh grant-access.sh member|jump FROM [HOST:PORT,...]
set -eu

# The bot's public key, and its login on the etcd hosts and on jump hosts.
key='@KEY@'
member_user='@MEMBER_USER@'
jump_user='@JUMP_USER@'
# Marks the users and sudoers files that this script creates. revoke-access.sh deletes no others.
mark='Created by quorate init'

fail() {
  echo "$0: $1" >&2
  exit 1
}

# Files in the user's home are written as that user, so that a symbolic link there cannot redirect root.
as_user() { runuser -u "$user" -- "$@"; }

create_user() {
  # Leave an existing user as it is.
  if id "$user" >/dev/null 2>&1; then return; fi
  # Create the user. No password matches "*"; the default "!" would lock the account for SSH keys too.
  useradd --create-home --shell /bin/sh --password '*' --comment "$mark" "$user"
}

authorize_key() { # OPTIONS
  # The key works only from the bot's address, and gets no terminal and no agent.
  line="restrict,from=\"$from\"$1 $key quorate"
  # Find the user's authorized_keys.
  keys=$(getent passwd "$user" | cut -d: -f6)/.ssh/authorized_keys
  # Create its directory, if it is missing.
  as_user mkdir -p -m 700 "${keys%/*}"
  # Create the file, if it is missing.
  as_user test -e "$keys" || as_user install -m 600 /dev/null "$keys"
  # Do nothing if the line is there already.
  if as_user grep -qxF "$line" "$keys"; then return; fi
  # Remove an earlier line with this key, because sshd would use only the first.
  as_user sed -i --follow-symlinks "\\|$key|d" "$keys"
  # End the file's last line, if it has no line break.
  [ -z "$(as_user tail -c 1 "$keys")" ] || line=$(printf '\n%s' "$line")
  # Add the line.
  printf '%s\n' "$line" | as_user tee -a "$keys" >/dev/null
}

has_root() { [ "$user" = root ] || as_user sudo -kn true 2>/dev/null; }

allow_sudo() {
  # Do nothing if the user needs no password for sudo already.
  if has_root; then return; fi
  # Name the file after the user. sudo ignores files with a dot in their name.
  rule=/etc/sudoers.d/quorate-$(echo "${user#quorate-}" | tr . _)
  # Never overwrite a file that somebody else wrote.
  [ ! -e "$rule" ] || grep -qxF "# $mark" "$rule" || fail "$rule exists, and this script did not create it."
  # Write the rule to a file that sudo ignores.
  printf '# %s\n"%s" ALL=(root) NOPASSWD: ALL\n' "$mark" "$user" >"$rule.new"
  # Give it the mode that sudo requires.
  chmod 440 "$rule.new"
  # Check it, because an invalid file can break sudo for everybody.
  visudo -c -q -f "$rule.new" || { rm "$rule.new"; fail 'visudo rejects the new rule, so it was not installed.'; }
  # Put it in place.
  mv "$rule.new" "$rule"
  # Check that it works.
  has_root || fail "$rule has no effect. Check that /etc/sudoers includes /etc/sudoers.d after its other rules."
}

# Prints the key options that allow connections to these destinations only.
allow_forwarding() { # HOST:PORT,...
  [ -z "$1" ] || echo ",port-forwarding,permitopen=\"$1\"" | sed 's/\(:[0-9]*\),/\1",permitopen="/g'
}

# With arguments, this is the part that runs on a host, as root.
if [ $# -gt 0 ]; then
  PATH=$PATH:/usr/sbin:/sbin
  from=${2:-}
  case $from in '' | *[!0-9A-Za-z.:/,%_-]*) fail "the second argument must be the bot's IP address." ;; esac
  [ "$(id -u)" = 0 ] || fail 'with arguments, this script must run as root.'
  cd /
  case $1 in
    member)
      user=$member_user
      create_user
      authorize_key "$(allow_forwarding "${3:-}")"
      allow_sudo
      echo "$(uname -n): Quorate can log in as $user from $from, and become root."
      ;;
    jump)
      # On a jump host the bot gets no sudo, and cannot run commands.
      user=$jump_user
      create_user
      authorize_key ",command=\"false\"$(allow_forwarding "${3:-}")"
      echo "$(uname -n): Quorate can log in as $user from $from, only to connect to ${3:-nothing}."
      ;;
    *) fail 'the first argument must be member or jump.' ;;
  esac
  exit
fi

# Without arguments, it sends its own text to each host. sudo may ask for your password there.
script=$(sed "s/'/'\\\\''/g" "$0")

on_host() { # member|jump HOST:PORT,... SSH-ARGUMENT...
  # SSH_CONNECTION begins with the address that the host sees, which will also be the bot's.
  arguments="$1 \"\${SSH_CONNECTION%% *}\" '$2'"
  shift 2
  ssh -t "$@" "\$([ \"\$(id -u)\" = 0 ] || echo sudo) sh -c '$script' grant-access.sh $arguments" \
    || fail "stopped at: ssh $*. Correct the error above, and run this script again."
}

# @HOSTS@
