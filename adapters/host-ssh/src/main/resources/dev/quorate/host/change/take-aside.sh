# take-aside.sh: stands before change-certificates.sh, in its shell. etcd reads its files at each handshake, so what a
# renewal program has put in their place must make way until it is checked. `remember` copies the files, and the links and
# folders that lead to them, to $work, which the program does not touch. `take_aside` brings them back.
# shellcheck disable=SC2154  # change-certificates.sh sets $work, $suffix and $authorities

# Where $work has the copy of a folder, link or file, and where it has the content that a FILE had.
copy_of() { printf '%s/%.32s\n' "$work" "$(printf %s "$1" | sha256sum)"; }
content_of() { echo "$(copy_of "$1").content"; }
identify() { stat -c '%i %w' -- "$1" 2>/dev/null; }
is_same_link() { [ -L "$1" ] && [ "$(readlink -- "$1")" = "$(readlink -- "$(copy_of "$1")")" ]; }
# The program runs with the umask 077, so etcd could not read what it makes. PATH is opened first, so that nobody can slip a link in.
give_access() { # MODEL PATH
  [ "$(stat -c %u:%g:%a -- "$1")" = "$(stat -c %u:%g:%a -- "$2")" ] ||
    (exec 3<"$2" && [ "$(readlink /dev/fd/3)" = "$2" ] && chown --reference="$1" /dev/fd/3 && chmod --reference="$1" /dev/fd/3)
}

remember() {
  for file in "$@" $authorities; do
    path=$(real "$file") && save "$file" "$(content_of "$file")" && give_access "$path" "$(content_of "$file")" || return
    ln -s -- "$(copy_of "${path%/*}")" "$(content_of "$file").folder" 2>/dev/null
    # A second link brings back the very file that a container may have mounted.
    [ -L "$file" ] || ln -P -- "$file" "$file.$suffix.link" 2>/dev/null
  done
  names "$@" >"$work/movable" && ways "$@" >"$work/ways" || return
  # shellcheck disable=SC2086  # a list
  ways $authorities | awk '!seen[$0]++' "$work/movable" - >"$work/names" || return
  while read -r name; do
    old=$(copy_of "$name")
    if [ -L "$name" ]; then cp -aT -- "$name" "$old"
    elif [ -d "$name" ]; then mkdir "$old" && { give_access "$name" "$old" 2>/dev/null; identify "$name" >"$old.id"; }
    fi || return
  done <"$work/names"
  for file in $authorities; do ways "$file" | grep -vxFf "$work/ways" >"$(content_of "$file").own"; done
  # shellcheck disable=SC2086  # a list
  ways $authorities >>"$work/ways" || return
  printf '%s\n' "$@" >"$work/files" && printf '%s\n' "$authorities" >"$work/authorities" && sync -f "$work" && : >"$work/ready"
}

# After a success, a folder that has replaced the old one stays, because it may hold more than etcd's files.
bring_folder_back() { # FOLDER STATUS
  old=$(copy_of "$1")
  id=$(cat "$old.id")
  [ "$(identify "$1")" != "$id" ] || return 0
  moved=$(find "${1%/*}/" -maxdepth 2 -xdev -type d -inum "${id%% *}" -print -quit 2>/dev/null)
  if [ -n "$moved" ] && [ "$(identify "$moved")" = "$id" ]; then
    if [ "$2" != 0 ] || [ ! -d "$1" ]; then rmdir -- "$1" 2>/dev/null; mv -T --backup=numbered -- "$moved" "$1"; return; fi
    find "$moved" -xdev -name "*.$suffix.link" -delete
  fi
  { [ -d "$1" ] && real "$1" >/dev/null; } || { rm -f -- "$1" && mkdir -- "$1"; } || return
  path=$(real "$1") && give_access "$old" "$path"
}
# What has taken the place of a link waits as LINK.quorate-new. So does a link that has taken the place of a file.
bring_link_back() { # LINK
  old=$(copy_of "$1")
  ! is_same_link "$1" || return 0
  # Of all that the link may have led to, only etcd's own files can be made again.
  if [ -d "$1" ] || ! grep -qxF -- "$1" "$work/ways"; then
    [ ! -d "$1" ] || [ -L "$1" ] || return 0
    [ ! -e "$1" ] || (cd -P -- "${1%/*}/" && [ -e "$(readlink -- "$old")" ]) || return 0
  fi
  rm -f -- "$1.quorate-new" "$1.part"
  [ ! -e "$1" ] || ! grep -qxF -- "$1" "$work/movable" || ln -PT -- "$1" "$1.quorate-new" || return
  if [ -L "$old" ]; then cp -aT -- "$old" "$1.part" && mv -fT -- "$1.part" "$1"; else rm -f -- "$1"; fi
}
bring_file_back() { # FILE
  old=$(content_of "$1")
  real "${1%/*}" >/dev/null || return
  [ ! -f "$1.$suffix.link" ] || [ "$(identify "$1")" = "$(identify "$1.$suffix.link")" ] || mv -fT -- "$1.$suffix.link" "$1" || return
  rm -f -- "$1.$suffix.link"
  # A link that is new leads to somebody else's file.
  for link in $(ways "$1"); do [ ! -L "$link" ] || [ -d "$link" ] || is_same_link "$link" || rm -f -- "$link"; done
  ! differs "$old" "$1" || overwrite "$old" "$1" || return
  path=$(real "$1") && give_access "$old" "$path"
}
bring_names_back() { # STATUS LIST
  while read -r name; do
    # Root does not follow a link that somebody has laid meanwhile.
    [ -z "${name%/*}" ] || real "${name%/*}" >/dev/null || continue
    if [ -e "$(copy_of "$name").id" ]; then bring_folder_back "$name" "$1"
    elif [ -L "$name" ] || [ -L "$(copy_of "$name")" ]; then bring_link_back "$name"
    fi || return
  done <"$2"
}

# Copies what is new to $work, and prepares it for the moment when `install` moves the links.
collect() {
  for file in "$@" $authorities; do
    old=$(content_of "$file")
    if [ -e "$file.new" ]; then save "$file.new" "$old.new"
    elif [ -s "$file" ] && differs "$file" "$old"; then save "$file" "$old.new"
    fi || return
  done
  # A link must not bring in another CA.
  for file in $authorities; do
    differs "$(content_of "$file")" "$file" || continue
    own=$(content_of "$file").own
    bring_names_back 0 "$own" && sed 's/$/.quorate-new/' "$own" | xargs -rd '\n' rm -f -- || return
    [ ! -d "${file%/*}" ] || bring_file_back "$file" || return
  done
  for file in "$@" $authorities; do
    [ -e "$file" ] || [ -L "$file" ] || [ ! -d "${file%/*}" ] || bring_file_back "$file" || return
    [ -f "$file" ] || continue
    path=$(real "$file") || return
    # An older file in a user's folder may be a secret of root's that this user has renamed.
    [ ! -O "${path%/*}" ] && [ -n "$(find "$work/ready" -newer "$path")" ] || give_access "$(content_of "$file")" "$path" || return
    for name in $(ways "$path"); do
      [ ! -d "$name" ] || [ -e "$(copy_of "$name")" ] || [ "$(stat -c %W -- "$name")" -lt "$(stat -c %Y "$work/ready")" ] ||
        give_access "$(content_of "$file").folder/" "$name" || return
    done
  done
}
take_aside() { # STATUS-OF-THE-PROGRAM
  bring_names_back "$1" "$work/names" || return
  remembered=$(cat "$work/files" "$work/authorities")
  for file in $remembered; do bring_file_back "$file" || return; done
  while read -r name; do [ ! -e "$name.$suffix.link" ] || rm -f -- "$name.$suffix.link"; done <"$work/ways"
  rm -f -- "$work/ready"
}
