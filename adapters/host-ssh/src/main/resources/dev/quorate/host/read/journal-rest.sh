# journal-rest.sh UNIT CURSOR FROM: what follow.sh would print next, read at once: the unit's journal as JSON lines from CURSOR
# on, or without one from FROM on, in microseconds. journald wakes a following reader up to 250 ms late.
PATH=/usr/sbin:/usr/bin:/sbin:/bin; export PATH
LC_ALL=C; export LC_ALL
set -u
start=--cursor=$2
[ -n "$2" ] || start=--since=@$(($3 / 1000000)).$(printf %06d $(($3 % 1000000)))
exec journalctl --quiet --no-pager --all --output=json --output-fields=MESSAGE,_TRANSPORT,N_DROPPED --unit="$1" "$start"
