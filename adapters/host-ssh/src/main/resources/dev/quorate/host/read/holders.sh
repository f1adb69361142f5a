# holders.sh: stands before scripts that need a directory to themselves. Gives them `holders_of DIRECTORY`, which prints
# the ids of the processes that have a file open below it or stand there. DIRECTORY has no link in its path.
holders_of() {
  for pid in $(find /proc/[0-9]*/fd /proc/[0-9]*/cwd -lname "$1/*" 2>/dev/null | cut -d/ -f3 | sort -u); do
    is_our_reader "$pid" 2>/dev/null || [ ! -d "/proc/$pid" ] || echo "$pid"
  done
}
# Somebody may ask `health` while a plan runs. What reads the files for that answer is in nobody's way.
is_our_reader() (
  pid=$1
  for _ in 1 2 3 4; do
    pid=$(sed -n 's/^PPid:[[:space:]]*//p' "/proc/$pid/status")
    ! tr '\0' '\n' <"/proc/$pid/cmdline" | sed -n '/^-c$/,$p' | grep -qxE 'look|examine|log-end|database-end|read-ahead' || exit 0
  done
  exit 1
)

