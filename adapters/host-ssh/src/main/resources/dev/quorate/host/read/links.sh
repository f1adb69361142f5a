# links.sh: stands before the scripts for certificates, in their shell, and follows symbolic links for them. Changes nothing.
# Lists of paths have one path on each line.
set -f
IFS='
'
# Prints each folder and link on the way to PATH, and then the file, by names without a link in them. The owner's id
# stands before a link, and a dash before the others.
walk() ( # PATH
  at='' rest=$1/ hops=0
  while [ -n "$rest" ]; do
    name=${rest%%/*} rest=${rest#*/}
    case $name in '' | .) continue ;; ..) at=${at%/*}; continue ;; esac
    [ -L "$at/$name" ] || { at=$at/$name; printf -- '- %s\n' "$at"; continue; }
    link=$(find "$at/$name" -maxdepth 0 -type l -printf '%U %l/') hops=$((hops + 1))
    case $hops:$link in 41:* | *: | *[[:cntrl:]]*) return 1 ;; esac
    printf '%s %s\n' "${link%% *}" "$at/$name"
    rest=${link#* }$rest
    case ${link#* } in /*) at='' ;; esac
  done
)
# Whoever has broken into etcd could point a link of etcd's user at any file. So root follows only its own links, and
# those of the user who owns the file at the end. Prints the other links.
foreign_links() { # OUTPUT-OF-WALK
  case $IFS$1 in *"$IFS"[0-9]*) ;; *) return 0 ;; esac # Most ways have no link, and need no program.
  owner=$(stat -c %u -- "$(end_of "$1")" 2>/dev/null)
  printf '%s\n' "$1" | sed -nE "/^(-|0|$owner) /!s/^[0-9]+ //p"
}
end_of() { # OUTPUT-OF-WALK
  set -- "${1##*"$IFS"}"
  case $1 in '- '*) printf '%s\n' "${1#- }" ;; esac
}
