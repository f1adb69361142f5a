# follow.sh NOW UNIT CURSOR AGE FROM [CONTAINER]: the unit's journal as JSON lines, from CURSOR on, whose entry comes first if the host
# still has it; without one from FROM on,
# in microseconds; without that from AGE microseconds before NOW on, which is in nanoseconds. The first line says from when. Ends when stdin does, also when the connection breaks:
# closing a channel alone would leave the reader running for ever.
PATH=/usr/sbin:/usr/bin:/sbin:/bin:/usr/local/bin:/opt/bin; export PATH
LC_ALL=C; export LC_ALL
set -u
unit=$2 cursor=$3 container=${6:-}
from=${5:-$(($1 / 1000 - $4))}
since=@$((from / 1000000)).$(printf %06d $((from % 1000000)))

echo "from $from"
exec 3<&0
if [ -n "$cursor" ]; then set -- "--cursor=$cursor"; else set -- "--since=$since"; fi
# The journal of kubelet is not etcd's: of that only systemd's lines.
if [ "$unit" = kubelet.service ]; then set -- "$@" _PID=1; fi
journalctl --quiet --follow --no-tail --no-pager --all --output=json --output-fields=MESSAGE,_TRANSPORT,N_DROPPED --unit="$unit" "$@" </dev/null 3<&- &
reader=$!

# A pod, and a container of podman with such a driver, log into a new file at each start. Its lines begin with their time.
log_file() {
  if [ -z "$container" ]; then pod_log; else podman container inspect --format '{{.HostConfig.LogConfig.Path}}' -- "$container" 2>/dev/null; fi
}
follow_files() {
  known=' ' lines=200
  while kill -0 "$reader" 2>/dev/null; do
    file=$(log_file)
    case $known in *" $file "*) ;; *)
      [ ! -f "$file" ] || { known="$known$file "; tail --pid="$reader" -s 0.2 -n "$lines" -F -- "$file" 2>/dev/null | stdbuf -oL cut -b -4000 & } ;;
    esac
    lines=+1
    sleep 0.3
  done
}
if [ -n "$container" ] || [ "$unit" = kubelet.service ]; then follow_files </dev/null 3<&- & fi
# It holds neither stdout nor stderr, or the channel would stay open when the reader ends by itself.
{ cat <&3; kill "$reader"; } >/dev/null 2>&1 &
wait "$reader"
