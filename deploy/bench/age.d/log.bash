# shellcheck shell=bash
# Makes change logs as 0.8.0 wrote them: a file for each 30 seconds, and a tested snapshot for each six hours.
#   make_aged_log http://127.0.0.1:2379 7 "$work/aged"         once, for 1 to 7 days; it writes 2,880 revisions a day
#   link_aged_log "$work/aged" "$store_folder/snapshots/c1"    for each cluster, before the bot starts
# The endpoint has neither TLS nor a login, and no other client writes meanwhile. The bot continues the log as long as
# that etcd has not compacted it. Each cluster needs `snapshots: {every: 6h, change-log: true}` to keep all of it.

make_aged_log() { # ENDPOINT DAYS TEMPLATE
  (umask 077 && "${JAVA_HOME:+$JAVA_HOME/bin/}java" "$(dirname "${BASH_SOURCE[0]}")/AgedLog.java" "$@")
}

# The large files are hard links, so both folders must be on one disk. The folder's name is the cluster's.
link_aged_log() { # TEMPLATE FOLDER
  local file
  mkdir -p "$2"
  cp -al "$1/changes" "$2"
  for file in "$1"/CLUSTER-*; do ln "$file" "$2/${2##*/}-${file##*/CLUSTER-}"; done
}
