# move-manifest.sh FROM TO: moves a file out of kubelet's folder, or back into it. Replaces nothing; a link is moved as a
# link. Exit 3: no, and nothing was changed; 4: half done.
PATH=/usr/sbin:/usr/bin:/sbin:/bin; export PATH
LC_ALL=C; export LC_ALL
set -u
from=$1 to=$2
no() { echo "$1" >&2; exit 3; }
there() { [ -e "$1" ] || [ -L "$1" ]; }
echo begun

if there "$from"; then
  ! there "$to" || no "both $from and $to exist; inspect them, then move one of them elsewhere"
  mv -nT -- "$from" "$to"
  there "$to" || no "$from could not be moved to $to"
  ! there "$from" || { echo "$to is written, but $from is still there" >&2; exit 4; }
  sync -- "${from%/*}" "${to%/*}" || exit 4
fi
there "$to" || no "neither $from nor $to exists"
echo "$from is now $to"
