# shellcheck shell=bash
# Fetches the programs that tests and stories start.

need_program() { # PROGRAM [PACKAGE]
  command -v "$1" >/dev/null && return
  say "installing ${2:-$1} (once)"
  install_missing "${2:-$1}" && return
  not_run "the checks with $1" "install ${2:-$1}."
  return 1
}

fetch_for_modules() {
  # These do not run if they are only unpacked. A machine that can clone over HTTPS has both.
  local program
  for program in openssl git; do
    command -v "$program" >/dev/null || install_missing "$program" || stop 2 "the tests need $program: install it and call me again."
  done
  QUORATE_ETCD=$(deploy/tools/etcd-binary) || stop 2 "the tests of adapters/etcd-grpc and adapters/host-ssh need an etcd binary, see above."
  QUORATE_ETCDCTL=$(deploy/tools/etcd-binary etcdctl) || stop 2 "the tests of adapters/host-ssh need an etcdctl, see above."
  QUORATE_TINYPROXY=$(find_tinyproxy) || stop 2 "the tests of the chats need tinyproxy: install it and call me again."
  QUORATE_BUSYBOX=$(find_busybox) || stop 2 "the tests of adapters/host-ssh need busybox-static: install it and call me again."
  QUORATE_SSHD_ROOT=$(find_sshd) || stop 2 "the tests of adapters/host-ssh need openssh-server: install it and call me again."
  export QUORATE_ETCD QUORATE_ETCDCTL QUORATE_TINYPROXY QUORATE_BUSYBOX QUORATE_SSHD_ROOT
  fetch_ssh || stop 2 "the tests of the setup need ssh: install openssh-client and call me again."
  deploy/tools/backup-tool age >/dev/null || stop 2 "the tests of adapters/snapshot need age, see above."
}

# The libraries that it needs come with git and openssl.
# shellcheck disable=SC2154  # prepare.bash has `tools`
fetch_ssh() {
  command -v ssh >/dev/null && return
  install_missing openssh-client && return
  unpack_deb "$tools/openssh-client" openssh-client || return
  PATH=$PATH:$tools/openssh-client/usr/bin
  ssh -V 2>/dev/null
}

# Prints its path. Debian has no package of it.
find_actionlint() (
  command -v actionlint && exit
  [[ $(uname -sm) == 'Linux x86_64' ]] || exit
  download_failed() { stop 2 "$1"; }
  fetch_tool actionlint-1.7.12 actionlint-1.7.12-h8bc977c_0.conda 1fff5ee0d83045ef90104ca83f52b4c44feb4ab2036fc7903fe9733f50721209 bin >&2
  echo "$tools/actionlint-1.7.12/actionlint"
)

fetch_browser() { need_program "${QUORATE_CHROMIUM:-chromium}" chromium; }

# For a class that is tagged `programs` and runs outside its suite.
fetch_programs() {
  { deploy/tools/prometheus-binary prometheus && deploy/tools/prometheus-binary promtool; } >/dev/null \
    && need_program ansible-inventory ansible-core && need_program systemd-analyze systemd \
    && need_program jq && fetch_browser
}

fetch_kubernetes() (
  # shellcheck source=deploy/testbed/real-clients.d/fetch.bash
  source deploy/testbed/real-clients.d/fetch.bash
  fetch_for kubernetes
)
