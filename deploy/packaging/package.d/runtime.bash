# shellcheck shell=bash
# Builds the Java runtime of a package, and the system files that it needs. Sourced by deploy/packaging/package.

# Jdbi and Flyway use java.beans, which is in java.desktop.
modules=java.base,java.desktop,java.logging,java.management,java.naming,java.net.http,java.security.jgss,java.sql,jdk.net,jdk.unsupported
authorities=/usr/share/ca-certificates/mozilla

make_runtime() { # FOLDER
  local link=("$jdk/bin/jlink" --add-modules "$modules" --strip-java-debug-attributes --no-man-pages --no-header-files --output "$1")
  if [[ $arch != "$native" ]]; then
    fetch_debian_jdk
    "${link[@]}" --module-path "$tools/jmods-$arch" --exclude-files='**.debuginfo'
  elif [[ -d $jdk/jmods ]]; then
    "${link[@]}"
  elif [[ $("$jdk/bin/jlink" --help) == *'run-time image enabled'* ]]; then
    # A system package has replaced the JDK's trust store.
    "${link[@]}" --ignore-modified-runtime >"$work/said" 2>&1 || stop 1 "jlink: $(<"$work/said")"
  else
    say "this JDK cannot link a runtime (Temurin can), so the package gets all of its modules and is larger"
    cp -rL "$jdk" "$1"
    rm -rf "$1"/{include,lib/src.zip,lib/ct.sym,lib/server/*.jsa}
  fi
  # jlink copies the licenses of the modules, but not the notice of the JDK's vendor.
  [[ $arch != "$native" || ! -f $jdk/NOTICE ]] || cp "$jdk/NOTICE" "$1/legal/"
  # Quorate draws nothing on a screen.
  rm -f "$1"/lib/lib{awt_xawt,jawt,splashscreen,jsound,fontmanager,freetype}.so
  # Leaves out authorities that only the build machine trusts.
  [[ ! -d $authorities ]] || cat "$authorities"/*.crt | write_trust "$jdk" "$1"
  [[ $arch != "$native" ]] || "$1/bin/java" -Xshare:dump -XX:+UseG1GC -Xmx128m -Xms128m >/dev/null
}

# Saves classes parsed and verified, so that already the first command starts quickly: those of classes.txt, and all
# that the help loads. The bytes must not vary. That rules out Java's AOT cache, and a list from a run with threads.
# Java notes the sizes and times of the jars, and finds them under any other prefix too.
archive_classes() { # FOLDER with the runtime and the settled jars
  "$1/runtime/bin/java" -XX:+UseSerialGC -XX:DumpLoadedClassList="$work/help.list" -jar "$1"/jars/deploy-*.jar --help >/dev/null
  sed -e '/^#/d; /^@cp/d; / source: /d' -e 's/ id: .*//' "$work/help.list" "$root/deploy/packaging/classes.txt" | LC_ALL=C sort -ru >"$work/classes.list"
  (cd "$1" && runtime/bin/java -Xshare:dump -XX:+UseG1GC -Xmx128m -Xms128m -XX:SharedArchiveFile=classes.jsa \
    -XX:SharedClassListFile="$work/classes.list" -cp ./jars/deploy-*.jar) >"$work/said" 2>&1 \
    || stop 1 "the classes were not archived: $(tail "$work/said")"
}

# Verifies the download with Debian's signature. This apt changes nothing on the machine.
fetch_debian_jdk() {
  [[ ! -d $tools/jmods-$arch ]] || return 0
  say "fetching Debian 13's JDK for $arch into $tools (once, 300 MB)"
  mkdir -p "$work/apt/lists/partial" "$tools"
  echo "deb [arch=$arch signed-by=/usr/share/keyrings/debian-archive-keyring.gpg] http://deb.debian.org/debian trixie main" >"$work/apt/list"
  local apt=(apt-get -qq -o "Dir::Etc::SourceList=$work/apt/list" -o Dir::Etc::SourceParts=- -o "Dir::State=$work/apt" -o "Dir::Cache=$work/apt"
    -o Dir::State::status=/dev/null -o "APT::Architecture=$arch" -o APT::Sandbox::User=root)
  (cd "$work/apt" && "${apt[@]}" update && "${apt[@]}" download openjdk-25-jdk-headless) || stop 2 "that takes apt and a way to deb.debian.org."
  dpkg-deb --extract "$work"/apt/*.deb "$work/apt/jdk"
  mv -T "$work"/apt/jdk/usr/lib/jvm/java-25-*/jmods "$tools/jmods-$arch"
}

needed_glibc() { grep -rahoE --include='*.so' --include=java 'GLIBC_2\.[0-9]+' "$tree" | cut -d_ -f2 | sort -V | tail -n 1; }

# dpkg knows a file under /usr or without it. Debian's copyright files refer to the texts in common-licenses.
copy_copyrights() { # TREE FILE...
  local package
  for package in $(readlink -f "${@:2}" | sed 'p; s,^/usr,,' | { xargs dpkg-query --search 2>/dev/null || true; } | grep -v '^diversion' | cut -d: -f1 | sort -u); do
    [[ ! -f /usr/share/doc/$package/copyright ]] || install -D --mode=644 "/usr/share/doc/$package/copyright" "$1/usr/share/doc/$package/copyright"
  done
  mkdir -p "$1/usr/share"
  cp -rL /usr/share/common-licenses "$1/usr/share/"
}

# Packs the Containerfile's base layer: this machine's C library and the programs that the launcher calls.
pack_image_base() { # FILE
  local base=$work/base program programs libraries
  mapfile -t programs < <(type -P sh dirname readlink sed mkdir cksum cut ls rm)
  install -D --target-directory="$base/bin" "${programs[@]}"
  mapfile -t libraries < <({ find "$base/bin" "$tree/lib/quorate/runtime" \( -name '*.so' -o -path '*/bin/*' \) -exec ldd {} + 2>/dev/null || true; } \
    | grep -oE '[[:space:]]/(usr/)?lib[^ ]+' | tr -d ' \t' | sort -u)
  for program in "${libraries[@]}"; do install -D "$program" "$base$program"; done
  if command -v dpkg-query >/dev/null; then
    copy_copyrights "$base" "${programs[@]}" "${libraries[@]}"
  else
    say "do not pass the image on: without dpkg-query, it lacks the licenses of its C library and programs"
  fi
  mkdir -p "$base"/{etc/quorate,tmp,var/lib/quorate,run/quorate}
  printf '%s\n' 'root:x:0:0::/:/bin/sh' 'quorate:x:65532:65532::/var/lib/quorate:/bin/sh' >"$base/etc/passwd"
  printf '%s\n' 'root:x:0:' 'quorate:x:65532:' >"$base/etc/group"
  settle "$base"
  tar --create --sort=name --owner=0 --group=0 --numeric-owner --exclude={tmp,var,run} --file="$1" --directory="$base" .
  tar --append --owner=65532 --group=65532 --numeric-owner --file="$1" --directory="$base" tmp var/lib/quorate run/quorate
}
