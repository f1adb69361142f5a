# shellcheck shell=bash
# Provides a JDK 25 and Maven: the machine's own, or pinned builds in the user's cache. Sourced by prepare.bash.

# shellcheck source=deploy/tools/download.bash
source "$root/deploy/tools/download.bash"
download_failed() { stop 2 "$1 Or install a JDK 25 and Maven yourself, and set JAVA_HOME."; }

tools=${XDG_CACHE_HOME:-$HOME/.cache}/quorate

# Sets `jdk`.
have_java() {
  local found
  found=$(command -v javac) && found=$(dirname "$(dirname "$(realpath "$found")")")
  for jdk in "${JAVA_HOME:-}" "$found" /usr/lib/jvm/*25* "$tools/jdk-25.0.2"; do
    [[ -x $jdk/bin/javac ]] && grep -qs '^JAVA_VERSION="25' "$jdk/release" && return
  done
  return 1
}

fetch_tool() { # NAME FILE SHA256 FOLDER-IN-IT
  [[ ! -d $tools/$1 ]] || return 0
  say "fetching $1 from conda-forge into $tools (once; nothing is installed system-wide)"
  rm -rf "$tools/$1.part"
  unpack_conda "linux-64/$2" "$3" "$tools/$1.part"
  # The JDK must trust the same authorities as this machine, including a company proxy's.
  [[ $1 != jdk-* || ! -f /etc/ssl/certs/ca-certificates.crt ]] \
    || write_trust "$tools/$1.part/$4" "$tools/$1.part/$4" </etc/ssl/certs/ca-certificates.crt
  mv -T "$tools/$1.part/$4" "$tools/$1"
  rm -rf "$tools/$1.part"
}

write_trust() { "$1/bin/java" "$root/deploy/packaging/package.d/TrustStore.java" "$2/lib/security/cacerts"; } # JDK RUNTIME, certificates on stdin

need_tools() {
  if ! have_java; then
    if [[ $(uname -sm) == 'Linux x86_64' ]]; then
      fetch_tool jdk-25.0.2 openjdk-25.0.2-h1602c4f_26.conda 703aa71462f1b7b8804e1ba6f2663073c47808c693e8a912eb0ce3191ebe90fb lib/jvm
    else
      install_missing temurin-25-jdk openjdk-25-jdk-headless || true
    fi
    have_java || stop 2 "a JDK 25 is needed, and I fetch one for Linux on amd64 only: install one (adoptium.net) and set JAVA_HOME."
  fi
  # Maven finds an installed JDK by itself.
  if [[ $jdk == "$tools"/* ]] || ! command -v java >/dev/null; then export JAVA_HOME=$jdk; fi
  if ! command -v mvn >/dev/null; then
    fetch_tool maven-3.9.16 maven-3.9.16-ha770c72_0.conda 47251ad1bf1dd44ecc72f088ef12423af355eea717f92236708608b5809b3c61 opt/maven
    PATH=$tools/maven-3.9.16/bin:$PATH
  fi
}
