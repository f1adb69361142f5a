# shellcheck shell=bash
# Whatever a package or the image holds must come with the text of its license.

expect_licenses() { # FOLDER with lib and share
  local lacking
  lacking=$(list_lacking_texts "$1" && list_unlicensed_jars "$1")
  [[ -z $lacking ]] || wrong "these lack the text of their license; see deploy/packaging/package.d/notices.txt:"$'\n'"$lacking"
}

list_lacking_texts() { # FOLDER
  local doc=$1/share/doc/quorate module file
  grep -qs 'Apache License' "$doc/LICENSE" || say Quorate
  grep -qs 'SIL OPEN FONT LICENSE' "$doc/license-of-inter" || say 'the font Inter'
  grep -qs 'Mozilla Public License' "$doc/license-of-ca-certificates" || say 'the CA certificates'
  for module in $(sed -n 's/^MODULES="\(.*\)"/\1/p' "$1/lib/quorate/runtime/release"); do
    [[ -s $doc/licenses-of-java/$module/LICENSE ]] || say "the module $module of Java"
  done
  for file in $(sed -n 's/.* in the file \([^ ]*\) beside this one.*/\1/p' "$doc/THIRD-PARTY-NOTICES" | sort -u); do
    [[ -s $doc/$file ]] || say "the libraries that refer to $file"
  done
}

# LICENSE serves every library that offers the Apache license. Others, such as MIT and BSD, name their authors.
list_unlicensed_jars() { # FOLDER
  local doc=$1/share/doc/quorate jar apache licensed
  apache=$(jq -r '.metadata.component, .components[] | select(any(.licenses[]?; .license.id == "Apache-2.0"))
    | "\(.name)-\(.version).jar"' "$doc/sbom.cdx.json")
  # A heading has a jar, or the names of libraries, before its colon.
  licensed=$(awk '/^==== / { sub(/^==== /, ""); sub(/:.*/, ""); gsub(/ /, "\n"); names = $0 }
    /Redistribution and use|Permission is hereby +granted|TERMS AND CONDITIONS|COMMON DEVELOPMENT|^The license is in the file / { print names }' \
    "$doc/THIRD-PARTY-NOTICES")
  for jar in "$1"/lib/quorate/jars/*.jar; do
    jar=${jar##*/}
    grep -qxF -e "$jar" -e "${jar%-[0-9]*}" <<<"$apache"$'\n'"$licensed" || say "$jar"
  done
}

# The image's other programs and libraries are copies of this machine's, so dpkg knows their packages.
expect_system_licenses() { # ROOT of the image
  local files file package text
  files=$(find "$1" -path "$1/usr/lib/quorate" -prune -o -type f \( -perm -u+x -o -name '*.so*' \) -size +0 -printf '/%P\n')
  expect "$files" '/libc\.so'
  for file in $files; do
    # dpkg knows a file under /usr or without it.
    package=$(readlink -f "$file" | sed 'p; s,^/usr,,' | { xargs dpkg-query --search 2>/dev/null || true; } | sed -n '/^diversion/d; s/:.*//p' | sort -u)
    [[ -s $1/usr/share/doc/$package/copyright ]] || wrong "the image has $file without the copyright file of ${package:-its package}."
    for text in $(grep -oE '/usr/share/common-licenses/[A-Za-z0-9.-]*[A-Za-z0-9]' "$1/usr/share/doc/$package/copyright" | sort -u); do
      [[ -s $1$text ]] || wrong "the image lacks $text, to which $package refers."
    done
  done
}
