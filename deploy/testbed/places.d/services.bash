# shellcheck shell=bash disable=SC2154  # places has `packages` and `bot_root`
# The RPM and the tarball, each as a service of systemd.

configure_service() {
  copy_secrets "$bot_root/etc/quorate"
  on_bot 'sudo chown quorate /etc/quorate/{*.pem,bot.key,id_ed25519,known_hosts}'
  configuration /run/quorate/chat.sock >>"$bot_root/etc/quorate/quorate.yaml"
}

# The host has no rpm and no way to fetch one, so it borrows this machine's, with its libraries.
lend_rpm() {
  local binary
  binary=$(command -v rpm)
  install -D --target-directory="$bot_root/opt/rpm" "$binary"
  ldd "$binary" | grep -oE '[[:space:]]/[^ ]+' | xargs install --target-directory="$bot_root/opt/rpm"
  cp -rL /usr/lib/rpm "$bot_root/usr/lib/"
  install /dev/stdin "$bot_root/usr/bin/rpm" <<<$'#!/bin/sh\nexec /opt/rpm/ld-linux* --library-path /opt/rpm /opt/rpm/rpm --noplugins "$@"'
}

tell_memory() {
  # Java hands freed memory back every five seconds.
  sleep 6
  say "memory when idle, with TLS and the console: $(on_bot 'ps -o rss= -u quorate' | awk '{ print int($1 / 1024) }') MiB"
}

# Debian's packages are not in rpm's database, hence --nodeps.
try_rpm() {
  local before
  fresh_hosts --flavor kubespray
  lend_rpm
  cp "$packages/quorate-$(property revision)-1.$(uname -m).rpm" "$bot_root/root/quorate.rpm"
  expect "$(rpm --checksig "$bot_root/root/quorate.rpm")" 'digests OK'
  expect "$(on_bot sudo rpm --install --nodeps /root/quorate.rpm)" 'sudo quorate init'
  on_bot sudo rpm --verify --nodeps quorate
  expect_licenses "$bot_root/usr"
  on_bot QUORATE_JAVA_OPTIONS=-Xshare:on quorate version
  configure_service
  on_bot sudo systemctl enable --now quorate
  expect_a_working_bot sudo -u quorate quorate
  tell_memory

  before=$(on_bot systemctl show --value -p MainPID quorate)
  on_bot sudo rpm --reinstall --nodeps /root/quorate.rpm
  expect_a_working_bot sudo -u quorate quorate
  [[ $(on_bot systemctl show --value -p MainPID quorate) != "$before" ]] || stop 1 "the update did not restart the bot."

  expect "$(on_bot sudo rpm --erase quorate)" 'until you revoke them'
  on_bot '! pgrep -u quorate && sudo test -s /var/lib/quorate/quorate.db -a -s /etc/quorate/quorate.yaml.rpmsave -a ! -e /usr/lib/quorate'
}

# In a home folder, which the service cannot see otherwise, and with a blank in the path.
try_tarball() {
  local there
  there="'/home/core/my tools/quorate-$(property revision)'"
  fresh_hosts --flavor kubespray
  on_bot "chmod 755 . && mkdir 'my tools' && sudo tar -xzC 'my tools'" <"$packages/quorate-$(property revision)-linux-$(architecture).tar.gz"
  expect_licenses "$bot_root/home/core/my tools/quorate-$(property revision)"
  on_bot "QUORATE_JAVA_OPTIONS=-Xshare:on $there/bin/quorate version"
  on_bot "cd $there && sudo systemd-sysusers \"\$PWD/lib/sysusers.d/quorate.conf\" && sudo systemctl link \"\$PWD/lib/quorate/quorate.service\""
  configure_service
  on_bot sudo systemctl enable --now quorate
  expect_a_working_bot sudo -u quorate "$there/bin/quorate"
  on_bot sudo systemctl reload quorate
}
