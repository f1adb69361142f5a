# shellcheck shell=bash
# The layout of a package. The tarball has bin, lib and share; the .deb and the RPM have them under /usr. Sourced by deploy/packaging/package.

summary='chat bot that repairs etcd, with the approval of a second person'
description='Plans a repair from what it sees, runs it once approved, and keeps a record.'

lay_program() {
  install -D --mode=644 --target-directory="$tree/lib/quorate/jars" "$root"/deploy/target/lib/*.jar
  cp "$root/deploy/quorate" "$tree/lib/quorate/"
  install -D --mode=644 --target-directory="$tree/lib/quorate/packaging" "$root/deploy/packaging/compilers.json"
  mkdir "$tree/bin"
  ln -s ../lib/quorate/quorate "$tree/bin/quorate"
}

put() { install -D --mode=644 /dev/stdin "$1"; } # FILE

unit_for() { # FOLDER of the launcher
  sed -e '1,/^\[Unit\]/{/^#/d}' -e "s,/opt/quorate/deploy/,$1/," -e 's/^Group=.*/Group=quorate/' "$root/deploy/quorate.service"
}

# systemd replaces %Y with the real folder of the unit, so this one works wherever the tarball is unpacked.
lay_service() {
  local doc=$tree/share/doc/quorate
  {
    printf '# %s\n' 'Starts the Quorate that is beside this file. Link it, do not copy it: see share/doc/quorate/docs/start/places.md.'
    unit_for %Y | sed 's/^ProtectHome=.*/# Of the home folders it sees only its own program.\nProtectHome=tmpfs\nBindReadOnlyPaths=%Y/'
  } | put "$tree/lib/quorate/quorate.service"
  echo 'u quorate - "Quorate" /var/lib/quorate' | put "$tree/lib/sysusers.d/quorate.conf"
  ln -sf ../../../lib/quorate/quorate.service "$doc/quorate.service"
}

lay_manuals() {
  "$root/deploy/quorate" manual | gzip --no-name | put "$tree/share/man/man1/quorate.1.gz"
  "$root/deploy/quorate" completion bash | put "$tree/share/bash-completion/completions/quorate"
  "$root/deploy/quorate" completion zsh | put "$tree/share/zsh/vendor-completions/_quorate"
  "$root/deploy/quorate" completion fish | put "$tree/share/fish/vendor_completions.d/quorate.fish"
  lay_pages "$tree/share/doc/quorate"
}

# Each file keeps its path, so that the links between pages work. PagesTest follows them in what this lays out.
lay_pages() { # FOLDER
  mkdir -p "$1/deploy"
  cp -r "$root"/{*.md,LICENSE,docs} "$1/"
  # A package has no source, so the tour keeps only the names of the methods.
  sed -i '/^\[[A-Za-z.]*\]: \.\.\//d' "$1/docs/development/tour.md"
  cp "$root"/deploy/{quorate.service,slack-manifest.yaml} "$1/deploy/"
  # Earlier packages had these two at the top.
  cp "$1"/deploy/* "$1/"
  install -D --mode=644 --target-directory="$1/deploy/monitoring" "$root"/deploy/monitoring/{quorate.rules.yaml,grafana-dashboard.json}
  cp "$root/deploy/kubernetes.yaml" "$1/deploy/"
}

# notices.txt has the texts that the libraries' jars lack. The bill of materials cannot stand in for them, because its
# texts are templates without the authors' names.
lay_licenses() {
  local doc=$tree/share/doc/quorate parts=$root/deploy/packaging/package.d java
  cp "$root/LICENSE" "$doc/copyright"
  cp "$parts/notices.txt" "$doc/THIRD-PARTY-NOTICES"
  "$jdk/bin/java" "$parts/Notices.java" "$tree"/lib/quorate/jars/*.jar >>"$doc/THIRD-PARTY-NOTICES"
  cp "$parts"/licenses/* "$doc/"
  cp "$root/bot-core/chat/src/main/resources/dev/quorate/core/picture/glyphs-license.txt" "$doc/license-of-inter"
  # The runtime's own licenses do not cover the authorities that make_runtime has put into its trust store.
  [[ ! -d $authorities ]] || cp /usr/share/doc/ca-certificates/copyright "$doc/license-of-ca-certificates"
  ln -s ../../../lib/quorate/runtime/legal "$doc/licenses-of-java"
  java=$(sed -n 's/^JAVA_VERSION=//p' "$tree/lib/quorate/runtime/release")
  java='{"type": "platform", "name": "openjdk", "version": '$java', "licenses": [{"expression": "GPL-2.0-only WITH Classpath-exception-2.0"}]},'
  sed "/^  \"components\" *: *\[/s/\[/[ $java/" "$root/deploy/target/bom.json" >"$doc/sbom.cdx.json"
}

# What the .deb and the RPM install.
lay_system() { # FOLDER
  mkdir -p "$1"
  cp -a "$tree" "$1/usr"
  rm "$1/usr/lib/quorate/quorate.service"
  unit_for /usr/bin | put "$1/usr/lib/systemd/system/quorate.service"
  ln -sf ../../../lib/systemd/system/quorate.service "$1/usr/share/doc/quorate/"
  printf '# %s\n' 'The configuration of Quorate; `sudo quorate init` fills it in. After a change: sudo systemctl reload quorate' \
    'Every key is explained in /usr/share/doc/quorate/docs/reference/configuration.md.' | put "$1/etc/quorate/quorate.yaml"
}

pack_deb() { # FOLDER, as lay_system makes it
  mkdir "$1/DEBIAN"
  install "$root"/deploy/packaging/package.d/{preinst,postinst,prerm,postrm} "$1/DEBIAN/"
  echo /etc/quorate/quorate.yaml >"$1/DEBIAN/conffiles"
  cat >"$1/DEBIAN/control" <<CONTROL
Package: quorate
Version: $version
Architecture: $arch
Maintainer: The Quorate authors
Section: admin
Priority: optional
Installed-Size: $(find "$1/usr" -type f -printf '%s\n' | awk '{ sum += $1 } END { print int(sum / 1024) }')
Depends: libc6 (>= $(needed_glibc)), libstdc++6, zlib1g, passwd
Recommends: openssh-client
Description: $summary
 $description
CONTROL
  settle "$1"
  dpkg-deb --root-owner-group -Zgzip -z6 --build "$1" "$out/quorate_${version}_$arch.deb" >/dev/null
}

pack_tarball() {
  tar --create --sort=name --owner=0 --group=0 --numeric-owner --format=gnu --directory="$work" "quorate-$version" \
    | gzip --no-name >"$out/quorate-$version-linux-$arch.tar.gz"
}

# Sets times and modes that do not depend on the checkout.
settle() { # FOLDER
  chmod -R u+w,go=rX "$1"
  find "$1" -exec touch --no-dereference --date="@$SOURCE_DATE_EPOCH" {} +
}
