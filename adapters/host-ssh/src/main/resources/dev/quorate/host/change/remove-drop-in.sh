# remove-drop-in.sh PATH: removes this one file, and its directory when that is root's and empty then.
PATH=/usr/sbin:/usr/bin:/sbin:/bin; export PATH
LC_ALL=C; export LC_ALL
set -u
path=$1
echo begun

# The drop-in of a static pod has mounted a manifest of ours.
case $path in */kubelet.service.d/*)
  while grep -q "/zz-quorate-[^ ]* $manifest " /proc/self/mountinfo; do umount -- "$manifest" || exit 3; done ;;
esac
rm -f -- "$path" || exit 3
sync -- "${path%/*}" 2>/dev/null
[ ! -O "${path%/*}" ] || rmdir -- "${path%/*}" 2>/dev/null
echo "$path is gone"
exit 0
