# shellcheck shell=bash
# Provides a JDK 25 and Maven 3.10: the machine's own, or pinned builds in the user's cache. Sourced by prepare.bash.

# shellcheck source=deploy/tools/download.bash
source "$root/deploy/tools/download.bash"
download_failed() { stop 2 "$1 Or install a JDK 25 and Maven 3.10 yourself, and set JAVA_HOME."; }

tools=${XDG_CACHE_HOME:-$HOME/.cache}/quorate
maven_version=3.10.3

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
  export JAVA_HOME=$jdk
  if ! have_maven; then
    fetch_maven
    PATH=$tools/apache-maven-$maven_version/bin:$PATH
  fi
}

# Starting Maven to ask for its version would take a second, so this goes by its jars. Debian's are named 3.x.
have_maven() {
  local found
  found=$(command -v mvn) && ! compgen -G "$(dirname "$(realpath "$found")")/../lib/maven-core-3.?.*" >/dev/null
}

fetch_maven() {
  local name=apache-maven-$maven_version
  local url=${MVNW_REPOURL:-https://repo.maven.apache.org/maven2}/org/apache/maven/apache-maven/$maven_version/$name-bin.tar.gz
  [[ ! -d $tools/$name ]] || return 0
  say "fetching $name from Maven Central into $tools (once; nothing is installed system-wide)"
  rm -rf "$tools/$name.part"
  mkdir -p "$tools/$name.part"
  download_file "$url" "$tools/$name.part/archive" || download_failed "$url cannot be downloaded. Set https_proxy, or MVNW_REPOURL to a mirror."
  require_checksum "$url" "$tools/$name.part/archive" b1700e1b386c37af31b844749c33b478b7074646af6bd7f399eede47538176a1
  tar --extract --gzip --no-same-owner --file="$tools/$name.part/archive" --directory="$tools/$name.part"
  mv -T "$tools/$name.part/$name" "$tools/$name"
  rm -rf "$tools/$name.part"
}

# Runs Maven with the compiler in its own process, where it stays warm from module to module. Error Prone lives inside
# the compiler, whose packages are closed.
maven() {
  local options=(
    --add-exports=jdk.compiler/com.sun.tools.javac.{api,file,main,model,parser,processing,tree,util}"=ALL-UNNAMED"
    --add-opens=jdk.compiler/com.sun.tools.javac.{code,comp}"=ALL-UNNAMED"
    --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow -XX:+UseParallelGC -XX:ReservedCodeCacheSize=256m
    # Warnings that nobody can act on: about the toolchain plug-in in a parallel build, and the schema of CycloneDX.
    -Dorg.slf4j.simpleLogger.log.{org.apache.maven.lifecycle.internal.builder.BuilderCommon,com.networknt}"=error" -Djansi.noreset=true
  )
  MAVEN_OPTS="${options[*]} ${MAVEN_OPTS:-}" mvn -B -ntp -Dmaven.compiler.fork=false "$@"
}

# Reduces Maven's log to its warnings and errors, and a line for each module and each compilation.
# The jars of fixtures are empty on purpose in a build without tests.
build_progress() {
  local line since=$SECONDS
  while IFS= read -r line; do
    if [[ $line =~ ^\[INFO\]\ Building\ Quorate:\ ([a-z-]+).*(\[[0-9]+/[0-9]+\]) ]]; then
      printf '%4d s  %s %s\n' $((SECONDS - since)) "${BASH_REMATCH[2]}" "${BASH_REMATCH[1]}"
    elif [[ $line =~ ^\[INFO\]\ Compiling\ ([0-9]+\ source\ files?) ]]; then
      printf '%4d s    compiling %s\n' $((SECONDS - since)) "${BASH_REMATCH[1]}"
    elif [[ $line != '[INFO]'* && $line != *'JAR will be empty'* ]]; then
      say "$line"
    fi
  done
}
