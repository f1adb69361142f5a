# discard-snapshot.sh DIRECTORY SNAPSHOT TOKEN: in a pod, deletes a snapshot that was sent, and what the tool has made of
# it and is not in place yet. Exit 4: half done.
[ -d "$1" ] || { echo "$1 does not exist"; exit 0; }
await_turn "$1"
discard_restore "$@" || exit 4
sync -- "$1"
echo "the temporary files of the restore in $1 are deleted"
