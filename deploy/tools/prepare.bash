# shellcheck shell=bash
# Installs whatever the demo, the tests and the stories need and the machine lacks. Sourced by them.

# After `su` without a dash, the PATH lacks the sbin directories. dpkg then installs nothing, and nft and mkfs are not found.
PATH=$PATH:/usr/local/sbin:/usr/sbin:/sbin

root=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)

say() { printf '%s\n' "$*"; }

stop() { # CODE TEXT
  printf '%s: %s\n' "$(basename "$0")" "$2" >&2
  exit "$1"
}

is_root() { [[ $(id -u) == 0 ]]; }

# Real hosts need namespaces, mounts and a bridge.
can_lab() { [[ $(uname -s) == Linux ]] && is_root && command -v apt-get >/dev/null; }

property() { sed -n "s,.*<$1>\(.*\)</$1>.*,\1,p" "$root/pom.xml"; } # NAME, in the root POM

architecture() { uname -m | sed 's/x86_64/amd64/; s/aarch64/arm64/'; }

install_missing() { # PACKAGE...: installs the first one that apt knows
  is_root && command -v apt-get >/dev/null || return 1
  apt-get -qq update >/dev/null
  local package
  for package; do
    if [[ -n $(apt-cache -q=0 madison "$package" 2>/dev/null) ]]; then
      DEBIAN_FRONTEND=noninteractive apt-get -qq install -y "$package" >/dev/null && return
    fi
  done
  return 1
}

# Prints the path of a real proxy. Its package has no service. Without root it is only unpacked.
find_tinyproxy() {
  command -v tinyproxy && return
  install_missing tinyproxy-bin && command -v tinyproxy && return
  unpack_deb "$tools/tinyproxy-bin" tinyproxy-bin && echo "$tools/tinyproxy-bin/usr/bin/tinyproxy"
}

# Prints the path of a BusyBox whose shell prefers its own applets to the PATH, as Debian's static one does. It is only
# unpacked, because installing it would replace the BusyBox of the initramfs.
find_busybox() {
  busybox sh -c 'PATH=/nowhere; cmp /dev/null /dev/null' 2>/dev/null && command -v busybox && return
  local folder=$tools/busybox-static
  unpack_deb "$folder" busybox-static || return
  compgen -G "$folder/bin/busybox" || compgen -G "$folder/usr/bin/busybox"
}

# Prints the folder below which usr/sbin/sshd is. It is only unpacked, because installing it would open port 22. Debian
# names the package of libNAME.so.N as libNAMEN.
find_sshd() {
  [[ -z ${QUORATE_SSHD_ROOT:-} ]] || { echo "$QUORATE_SSHD_ROOT" && return; }
  [[ ! -x /usr/sbin/sshd ]] || { echo / && return; }
  local folder=$tools/openssh-server package
  unpack_deb "$folder" openssh-server || return
  for package in $(ldd "$folder"/usr/sbin/sshd "$folder"/usr/lib/openssh/sshd-* 2>/dev/null | sed -n 's/\.so\.\(.*\) => not found/\1/p'); do
    unpack_deb "$folder/libraries/$package" "$package" || return
  done
  echo "$folder"
}

# Prints the path of the library that shifts a program's clock.
find_faketime() {
  local pattern='/usr/lib/*/faketime/libfaketimeMT.so.1'
  compgen -G "$pattern" || { install_missing libfaketime && compgen -G "$pattern"; }
}

# shellcheck source=deploy/tools/java.bash
source "$root/deploy/tools/java.bash"

# shellcheck source=deploy/tools/deadline.bash
source "$root/deploy/tools/deadline.bash"

# Succeeds if the jars exist and none of their sources is newer.
is_built() {
  local jar
  jar=$(echo "$root"/deploy/target/lib/deploy-*.jar)
  [[ -f $jar ]] && [[ -z $(find "$root"/pom.xml "$root"/{.,bot-core,adapters}/*/pom.xml "$root"/{.,bot-core,adapters}/*/src/main -newer "$jar" -print -quit) ]]
}

# Builds without the tests.
build() {
  is_built && return
  say "building Quorate; the first time, Maven also downloads its libraries"
  (cd "$root" && maven -T 2 -Denforcer.skip -Dmaven.test.skip=true package) | build_progress || stop 1 "the build failed; its messages are above."
}
