# shellcheck shell=bash
# A disaster: all members die at once, one or two lose their disks or get an older copy, and they start in some order.

writes=''             # burst, one-last (an hour later), or running until the end
declare -A disk=()    # what happens to each member's disk: whole, empty, old
bad_ones_start=''     # whether members with an empty or old disk start by themselves
order=()

# The first three are regression tests for data loss: a lone start drops the end of the log; two empty members bootstrap
# a new cluster; two members come back with yesterday's data. The last one is the most common request.
short_stories=(
  'one-last whole empty empty no 1 2 3'
  'burst whole empty empty yes 2 3 1'
  'running whole old old yes 3 2 1'
  'running whole empty whole yes 2 1 3'
)

fixed_story() { # NUMBER
  read -r writes 'disk[1]' 'disk[2]' 'disk[3]' bad_ones_start 'order[0]' 'order[1]' 'order[2]' <<<"${short_stories[$1 - 1]}"
  RANDOM=$1
}

random_story() { # SEED
  local kinds=(running burst one-last) starts=(yes yes yes no) fates=(empty old) bad
  RANDOM=$1
  writes=${kinds[RANDOM % 3]}
  bad_ones_start=${starts[RANDOM % 4]}
  disk=([1]=whole [2]=whole [3]=whole)
  draw_order
  for ((bad = RANDOM % 2; bad >= 0; bad--)); do disk[${order[bad]}]=${fates[RANDOM % 2]}; done
  draw_order
}

draw_order() {
  local rest=(1 2 3) at
  order=()
  while ((${#rest[@]} > 0)); do
    at=$((RANDOM % ${#rest[@]}))
    order+=("${rest[at]}")
    rest=("${rest[@]:0:at}" "${rest[@]:at + 1}")
  done
}

story_in_words() {
  local member text=''
  for member in "${members[@]}"; do
    if [[ ${disk[$member]} != whole ]]; then text+="$member ${disk[$member]}, "; fi
  done
  [[ $bad_ones_start == yes ]] || text+='not started, '
  echo "$writes; ${text%, }; order ${order[*]}"
}

tell_story() {
  local member
  if [[ " ${disk[*]} " == *' old '* ]]; then copy_of_yesterday; fi
  "write_${writes//-/_}_and_die"
  mark_outage
  lost_disks=yes
  for member in "${members[@]}"; do spoil_disk "$member"; done
  for member in "${order[@]}"; do
    # The last member starts late, and meets whatever cluster the first two have formed.
    [[ $member != "${order[2]}" ]] || sleep 4
    [[ ${disk[$member]} != whole && $bad_ones_start == no ]] || start_member "$member"
  done
  sleep 4
  give_up_what_no_member_has
}

write_running_and_die() {
  local before writers
  before=$(count_writes)
  write_keys 3000 &
  writers=$!
  eventually has_logged_beyond $((before + 200))
  die
  wait "$writers"
}

write_burst_and_die() {
  write_keys 120
  die
}

write_one_last_and_die() {
  write_keys 30
  # Pauses the bot, whose observations can also add log entries. etcd flushes its database to disk ten times a second.
  kill -STOP "$bot"
  sleep 1
  act load burst 1 1
  sleep 1
  die
  kill -CONT "$bot"
}

die() {
  raise_alarm
  kill_members
}

copy_of_yesterday() {
  local member
  act break all stop-etcd
  for member in "${members[@]}"; do copy_disk "$member"; done
  for member in "${members[@]}"; do start_member "$member"; done
  eventually all_serve "${members[@]}"
}

spoil_disk() { # MEMBER
  case ${disk[$1]} in
    whole) return 0 ;;
    empty) empty_disk "$1" ;;
    old) roll_disk_back "$1" ;;
  esac
  stale+=("$1")
}
