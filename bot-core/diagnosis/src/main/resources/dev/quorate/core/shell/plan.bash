# shellcheck shell=bash disable=SC2154,SC2034,SC2016  # a part of the script that PlanScript.java assembles
count=0 limit=30 place='before step 1' title='' warning='' login=${ETCDCTL_USER:-}
trap '[ -z "$place" ] || echo "STOPPED $place. Correct the cause and paste the same script again, which continues there. Or ask Quorate to diagnose. $warning"' EXIT
exec 4<&0 </dev/null
begin() {
  finished=$(cat "$progress" 2>/dev/null || echo 0)
  [ "$finished" != all ] || { place=''; echo 'This script has finished before, so it did nothing now. For a new one, ask Quorate again.'; exit; }
}
finish() { echo all >"$progress"; place=''; echo "$1"; cat "$progress.unchecked" 2>/dev/null || true; }
# What comes before the first step counts only as a whole, because the person may correct what it has tried.
step() { place="in step $1" limit=$2 title="== $1 $3"; ((count <= finished)) || echo "$count" >"$progress"; }
run() {
  ((++count > finished)) || return 0
  [ -z "$title" ] || echo "$title"
  title=''; "$@" && { [[ $place == before* ]] || echo "$count" >"$progress"; }
}
# A condition for the next command. It is tried again if a later paste continues there.
check() { ((count < finished)) || "$@"; }
await() { run repeat "$@"; }
repeat() {
  local said end=$((SECONDS + limit))
  until said=$("$@" 2>&1); do
    [[ $said != *'authentication failed'* ]] || { echo 'etcd refuses the user or the password.'; return 1; }
    ((SECONDS < end)) || { printf '%s\n' "$said" "Waited $limit s in vain for: $*"; return 1; }
    sleep 0.5
  done
}
fail() { echo "$*" >&2; return 1; }
has() { local said; said=$("${@:3}" 2>&1); echo "$said"; (($(grep -cE -e "$2" <<<"$said") >= $1)); }
lacks() { local said; said=$("${@:2}" 2>&1) && ! grep -E -e "$1" <<<"$said" || { echo "$said"; false; }; }
# An empty line that was pasted after the script is no answer.
ask() { answer=''; printf %s "$1"; until [ -n "$answer" ]; do IFS= read -rt 600 "${@:2}" answer <&4 || return; done; }
confirm() { ask "$1 Type yes to go on: " && [ "$answer" = yes ]; }
log_in() { [ -n "$login" ] || { ask "Password of the etcd user $1: " -s && echo && login=$1:$answer; }; }
# Takes what a serving member says, and the members. Only a quorum refuses a login. A call also fails if the
# certificates are wrong, which etcdctl does not always tell from a member that is down.
has_no_quorum() {
  local flag said first=''
  for flag in "${@:2}"; do
    said=$(call "$flag" --command-timeout=2s endpoint health 2>&1) || true
    [[ ! $said =~ $1|etcdserver:\ (authentication\ failed|user\ name\ is\ empty) ]] || fail 'The cluster serves again, so this script does not fit it.' || return
    : "${first:=$said}"
  done
  ! grep -E 'tls: |x509: ' <<<"$first" || fail 'The certificates do not fit, so the script could not finish.' || return
  [[ $2 != *=https:* || ! $first =~ TransientFailure|broken\ pipe|reset\ by\ peer ]] ||
    confirm "No connection to ${2#*=}: etcd is down there, or the certificates are wrong. Make sure that they are right, and that Quorate still sees no quorum."
}
live_revision() { etcdctl "$1" endpoint status -w fields | awk '/^"Revision"/ { print $3 }'; }
same_data() {
  local revision; revision=$(live_revision "$3")
  { "${@:2}" --rev="$revision" || true; } | awk -F, -v least="$1" \
    '{ print } /^http/ { members++; kinds += !seen[$2]++ } END { exit !(kinds == 1 && members >= least) }'
}
# A learner refuses the request, and so does an etcd that needs a login. That proves just as well that it runs.
answers() { local said; said=$(login='' call "$1" member list 2>&1) || [[ $said == *etcdserver:* ]] || fail "$said"; }
id_at() { etcdctl "$2" member list | grep -F " $1," | cut -d, -f1; }
# With a login, a promotion that a follower passes on to the leader times out.
promote() {
  local flag id
  for flag in "${@:2}"; do
    etcdctl "$flag" endpoint status -w fields | awk '/^"(MemberID|Leader)"/ { same += seen[$3]++ } END { exit !same }' && break
  done
  id=$(id_at "$1" "$flag") && etcdctl "$flag" member promote "$id"
}
# A call is repeated only if etcd has refused it for the moment. One whose effect is there already counts as done.
etcdctl() {
  local said end=$((SECONDS + limit))
  until said=$(call "$@" 2>&1); do
    case $said in
      *'etcdserver: unhealthy cluster'* | *'in sync with leader'*) ((SECONDS < end)) && sleep 0.5 && continue ;;
      *'no leader endpoint given'*) echo 'This member does not lead.'; return ;;
      *'has been compacted'*) [[ $* != *' compaction '* ]] || return 0 ;;
      *'Peer URLs already exists'*) [[ $* != *' member add '* ]] || return 0 ;;
      *'can only promote a learner member'*) [[ $said == *'in sync'* ]] || return 0 ;;
      *'member not found'*) [[ $* != *' member remove '* ]] || return 0 ;;
    esac
    echo "$said"; return 1
  done
  grep -vE '^ETCD_|"ETCDCTL_API=3"' <<<"$said" || true
}
