# shellcheck shell=bash disable=SC2154  # story.bash has `work`, `state` and `wait_seconds`
# Host 5 of the lab, on which the bot runs from its package.

on_bot() { lab ssh 5 "$@"; }
memory() { on_bot 'ps -o rss= -u quorate' | awk '{ print int($1 / 1024) }'; }

await_log() { # COUNT WORDS
  on_bot "timeout $wait_seconds sh -c 'until [ \$(sudo journalctl -u quorate | grep -c \"$2\") -ge $1 ]; do sleep 0.5; done'" \
    || stop 1 "the bot did not say '$2':"$'\n'"$(on_bot sudo journalctl -u quorate -n 30)"
}

# Each person has their own login. Through sudo they would be one person.
as_person() { ssh -F /dev/null -i "$state/id_ed25519" -o "UserKnownHostsFile=$state/known_hosts" "$1@10.0.1.5" "$2"; } # PERSON COMMAND

says() { as_person "$1" "quorate chat --timeout $wait_seconds $2"; } # PERSON ARGUMENTS

# Replaces that of story.bash, whose bot runs outside the lab.
chat() { # --as PERSON ARGUMENT...
  local arguments=("${@:3}")
  as_person "$2" "quorate chat ${arguments[*]@Q}"
}

prepare_bot_host() { # PACKAGE... in $work, which it puts into the host's /tmp
  install --owner=1000 --mode=600 "$state"/{id_ed25519,known_hosts} "$state/node5/root/home/core/.ssh/"
  # The host's own disk has no room for the packages beside two installed versions. Its /tmp is in memory.
  tar --create --directory="$work" "$@" | on_bot tar --extract --directory=/tmp
  # shellcheck disable=SC2016  # for the host's shell
  on_bot '! command -v java && sudo cp -r .ssh /etc/skel/ && for p in alice bob carol; do sudo useradd -m -p "*" $p; done'
  # The host's own disk is too small for a store.
  on_bot 'sudo mkdir /var/lib/quorate && sudo mount -t tmpfs -o size=4G tmpfs /var/lib/quorate'
}
