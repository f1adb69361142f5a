# Before an act, in its shell: says that it could begin, and begins at our word alone. One that sudo or a disk held up until
# the connection was gone reads the end of its stdin instead. A jump host may deliver the word long after we have hung up,
# so the word says for how many hundredths of a second it holds. Exit 3: nothing was changed.
read -r ready_at _ </proc/uptime
printf \\0
read -r _ holds || exit 3
read -r word_at _ </proc/uptime
[ -z "$holds" ] || [ $((${word_at%.*}${word_at#*.} - ${ready_at%.*}${ready_at#*.})) -le "$holds" ] || exit 3
