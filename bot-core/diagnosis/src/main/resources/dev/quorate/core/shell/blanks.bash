# shellcheck shell=bash disable=SC2154,SC2034,SC2016  # a part of the script that PlanScript.java assembles
# Runs a function whose name begins with host_ as root on a member's host, with the blanks of that member.
on() {
  local number host name; locate "$1"
  {
    for name in RUNS_AS SERVICE DATA CACERT CERT KEY; do printf '%s=%q\n' "$name" "$(blank "$name")"; done
    for name in fail $(compgen -A function | grep -E '^(host|unit|kubeadm|docker)_'); do declare -f "$name"; done
    printf 'set -euo pipefail; host_begin;'; printf ' %q' "${@:2}"; echo '; exit'; cat
  } | ssh "$host" bash -s
}
blank() { local own=$1_$number; echo "${!own:-${!1:-}}"; }
# The steps that are done have compared and moved one directory, so the others must get the same.
reach() {
  local number host; locate "$1"
  ((finished > 0)) || blank DATA >"$progress.data.$1"
  [ "$(blank DATA)" = "$(cat "$progress.data.$1")" ] ||
    fail "The script began with DATA=$(cat "$progress.data.$1") on $1. Set that again, or ask Quorate for a new script."
  on "$1" host_fits && return
  (($? != 255)) || echo "If $1 is gone for good, add 'lost $1' to a recovery or a restore, or replace it with another host."
  return 1
}
# Nothing keeps a stopped etcd from being started, and its data would then no longer be what was compared.
note_stop() { on "$1" host_stamp >"$progress.$1"; }
is_untouched() {
  on "$1" host_is_stopped && [ "$(on "$1" host_stamp)" = "$(cat "$progress.$1")" ] ||
    fail "etcd has run on $1 since the script stopped it. Ask Quorate for a new script."
}
# Where the functions below cannot change etcd, they return 75, and the person does it.
change() {
  on "$1" host_change "${@:2}" && return
  (($? == 75)) || return
  case $2 in
    stop) confirm "On $1, stop etcd, so that nothing starts it again." ;;
    start) confirm "On $1, start etcd." ;;
    lock) confirm "On $1, make sure that no reboot and no playbook starts etcd." ;;
    restore) confirm "On $1, undo your changes to etcd's settings. Do not start etcd yet." ;;
    override) printf '  %s\n' "${@:3}"
      confirm "On $1, give etcd the settings above where it has its others: as flags, as ETCD_ variables, or as keys of its YAML file. Take out any discovery settings. Do not start etcd yet." ;;
  esac || return
  [[ $2 != @(lock|restore) ]] || echo "Not checked: what you did on $1 $place." >>"$progress.unchecked"
}
# With a wrong directory, the member would start with data that nobody has compared.
know_data() {
  on "$1" host_owns_data && return
  (($? == 75)) && confirm "On $1, etcd's settings do not show that DATA is its data directory. Make sure that it is."
}
# A database lists a new member only when it has all that the cluster had at the join.
joined() { local id; id=$(id_at "$2" "$3") && on "$1" host_run "grep -qaF $id \"\$DATA\"/member/snap/db"; }
host_begin() {
  [[ $RUNS_AS =~ ^(unit|kubeadm|docker|podman|other)$ ]] || fail 'Fill in RUNS_AS: unit, kubeadm, docker, podman or other.'
  [[ $RUNS_AS =~ kubeadm|other || $SERVICE =~ ^[[:alnum:]][[:alnum:]_.@:-]*$ ]] || fail 'Fill in SERVICE.'
  [[ $DATA =~ ^(/[[:alnum:]_.@+-]+)+/?$ && -d $DATA ]] || fail "DATA must be a directory of $HOSTNAME, and is '$DATA'."
  DATA=${DATA%/} PATH=$PATH:/usr/local/bin:/opt/bin kind=${RUNS_AS/podman/docker}
  [ "$kind" != unit ] || SERVICE=${SERVICE%.service}.service
  [ "$kind" != kubeadm ] || : "${CACERT:=/etc/kubernetes/pki/etcd/ca.crt}" "${CERT:=${CACERT%/*}/peer.crt}" "${KEY:=${CERT%.crt}.key}"
}
host_change() {
  local function
  for function in "${kind}_$1" "host_$1"; do if declare -F "$function" >/dev/null; then "$function" "${@:2}"; return; fi; done
  return 75
}
# A function that ends in leftover prints the command that undoes an override, and fails if there is none.
host_restore() { local undo; undo=$(host_change leftover) || return 75; eval "$undo"; }
host_run() { eval "$1"; }
host_fits() { [ "$kind" = other ] || "${kind}_fits"; }
host_stamp() { { stat -c '%n %s %y' "$DATA"/member/{snap/db,wal/*} 2>/dev/null || true; } | cksum; }
host_lacks() { [ ! -e "$DATA/$1" ] || fail "$HOSTNAME has $DATA/$1, so this script has run before. Ask Quorate for a new one."; }
host_has_usual_settings() {
  local undo; undo=$(host_change leftover) || return 0
  fail "An earlier script has left temporary settings on $HOSTNAME, which may remove all other members at a start. Finish that script, or stop etcd there and run: $undo"
}
host_has_log() { [ -d "$DATA/member/wal" ] || fail "$HOSTNAME has no $DATA/member/wal. Either DATA is wrong, or the data is gone, or etcd runs with --wal-dir."; }
host_hides_no_data() { [ -e "$DATA/member" ] || ! compgen -G "$DATA/*/member" || fail 'DATA must be the directory that has member in it.'; }
host_is_new() { host_hides_no_data; [ ! -e "$DATA/member" ] || fail "A new member starts without data. Find out whose $DATA/member on $HOSTNAME is, and move it away."; }
# Where no setting can be read, a directory with data counts as the right one.
host_owns_data() {
  local named; named=$(host_change data_dir) || true
  [[ $named -ef $DATA || -z $named && -e $DATA/member ]] || return 75
}
# Prints the last data-dir of the settings in its input, unless a configuration file replaces them.
host_find_data_dir() {
  local text; text=$(cat)
  [[ $text =~ config-file|CONFIG_FILE ]] || grep -ioE 'data.dir[= "'\'']+/[^ "'\'']*' <<<"$text" | sed -n '$ s|^[^/]*||p'
}
host_is_stopped() { [ ! -e "$DATA/member/snap/db" ] || flock -n "$DATA/member/snap/db" true || fail "An etcd still uses $DATA."; }
host_revision() {
  [ -e "$DATA/member" ] || { echo 0; return; }
  host_etcdutl snapshot status "$DATA/member/snap/db" -w fields | awk '/^"Revision"/ { print $3 }'
}
host_defragment() {
  [ -e "$DATA/member/snap/db" ] || return 0
  host_is_stopped; host_tool etcdctl defrag --data-dir "$DATA" <<<ETCDCTL_API=3; chown --reference="$DATA/member/snap" "$DATA/member/snap/db"
}
host_variable() { printf 'ETCD_%s=%s\n' "$(tr a-z- A-Z_ <<<"${1%%=*}")" "${1#*=}"; }
# Runs etcdctl or etcdutl, from etcd's image if there is one. The standard input has its variables.
host_tool() {
  local path paths=(/root "$DATA") mounts=()
  for path in "$CACERT" "$CERT" "$KEY"; do [[ -z $path || " ${paths[*]} " == *" $path "* ]] || paths+=("$path"); done
  if [ "$kind" = docker ]; then
    for path in "${paths[@]}"; do mounts+=(-v "$path:$path"); done
    "$RUNS_AS" run --rm --security-opt=label=disable --network=host --user=0 --env-file /dev/stdin "${mounts[@]}" -w /root \
      --entrypoint="$1" "$(docker_get '{{.Image}}')" "${@:2}"
  elif [ "$kind" = kubeadm ] && type -P ctr >/dev/null; then
    for path in "${paths[@]}"; do [ ! -e "$path" ] || mounts+=(--mount "type=bind,src=$path,dst=$path,options=rbind:rw"); done
    ctr -n k8s.io run --rm --cpu-shares 0 --net-host --env-file /dev/stdin "${mounts[@]}" --cwd /root \
      "$(sed -n 's/^ *image: //p' "$(kubeadm_manifest)")" "quorate-$$-$RANDOM" "$@"
  else
    (while IFS= read -r line; do export "${line?}"; done; cd /root && "$@")
  fi
}
host_etcdctl() {
  [[ $1 == *=https:* ]] || { host_tool etcdctl "$@"; return; }
  [[ -f $CACERT && (-z $CERT$KEY || -f $CERT && -f $KEY) ]] || fail "Fill in CACERT, CERT and KEY with files of $HOSTNAME."
  host_tool etcdctl --cacert="$CACERT" ${CERT:+--cert="$CERT" --key="$KEY"} "$@"
}
# etcd 3.4 has no etcdutl. The flags that raise the revision are the last three words of a restore.
host_etcdutl() {
  local tool=etcdutl
  host_tool etcdutl version </dev/null >/dev/null 2>&1 || tool=etcdctl
  if [[ $* == *--bump-revision* && $(host_tool $tool snapshot restore --help <<<ETCDCTL_API=3) != *--bump-revision* ]]; then
    echo 'WARNING: This etcd cannot raise the revision. Afterwards, restart every client that watches or caches keys.'
    set -- "${@:1:$#-3}"
  fi
  host_tool $tool "$@" <<<ETCDCTL_API=3
}
unit_fits() { [ "$(systemctl show -p LoadState --value "$SERVICE")" = loaded ] || fail "$HOSTNAME has no unit $SERVICE, or it is masked."; }
unit_text() { systemctl cat "$SERVICE" | grep -v '^\s*[#;]' | sed -e :a -e '/\\$/ { N; s/\\\n/ /; ba }'; }
unit_files() { systemctl show -p EnvironmentFiles --value "$SERVICE" | cut -d' ' -f1 | xargs -r grep -hsv '^\s*#' || true; }
unit_data_dir() { { unit_text; unit_files; } | host_find_data_dir; }
unit_drop_in() { echo "/run/systemd/system/$SERVICE.d/zz-manual-repair"; }
# etcd refuses a flag together with its variable, and ignores both if it has a configuration file.
unit_override() {
  local text start files setting flags='discovery[a-z-]*' value='(\\"[^"]*\\"|"[^"]*"|[^ "'\'']*)'
  host_restore || true
  for setting; do flags+="|${setting%%=*}"; done
  text=$(unit_text) files=$(unit_files)
  start=$(grep '^ExecStart=' <<<"$text" | tail -n 1)
  grep -qE '/etcd( |"|$)' <<<"$start" && ! grep -qE '(docker|podman|rkt|ctr) ' <<<"$start" || return 75
  ! grep -qE 'config-file|CONFIG_FILE' <<<"$text$files" && ! grep -qE -e "-($flags)[= ]" <<<"$files" || return 75
  for setting; do host_variable "$setting"; done | install -D /dev/stdin "$(unit_drop_in).env"
  printf '%s\n' '[Service]' 'ExecStart=' "$(sed -E "s/ --?($flags)(=| +)$value//g" <<<"$start")" TimeoutStartSec=infinity \
    "EnvironmentFile=$(unit_drop_in).env" "UnsetEnvironment=$(grep -oE 'ETCD_DISCOVERY[A-Z_]*' <<<"$text$files" | xargs)" >"$(unit_drop_in).conf"
}
unit_leftover() { [ -e "$(unit_drop_in).env" ] && echo "rm -f $(unit_drop_in).* && systemctl daemon-reload"; }
kubeadm_fits() { grep -qE "path: $DATA(,|$)" "$(kubeadm_manifest)" || fail "No static pod of $HOSTNAME has its data in $DATA."; }
kubeadm_data_dir() { grep -v '^ *#' "$(kubeadm_manifest)" | host_find_data_dir; }
kubeadm_override() {
  local setting
  host_restore || true
  grep -qE '^ +- etcd$' "$(kubeadm_manifest)" || return 75
  for setting; do sed -i -E -e "s/^ +- --${setting%%=*}=/#was&/" -e "s|^( +- )etcd$|&\n\1--$setting #once|" "$(kubeadm_manifest)"; done
}
kubeadm_leftover() { grep -q ' #once$' "$(kubeadm_manifest)" && echo "sed -i -e '/ #once\$/d' -e 's/^#was//' $(kubeadm_manifest)"; }
docker_get() { "$RUNS_AS" container inspect -f "$1" "$SERVICE"; }
docker_has_copy() { "$RUNS_AS" container inspect "$SERVICE-once" >/dev/null 2>&1; }
docker_fits() {
  [ "$(docker_get '{{.HostConfig.AutoRemove}}')" = false ] || fail "$HOSTNAME has no container $SERVICE that outlives its stop."
  docker_get '{{range .Mounts}}{{println .Source}}{{end}}' | awk -v data="$DATA/" '$0 && index(data, $0 "/") == 1 { n++ } END { exit !n }' ||
    fail "The container $SERVICE does not mount $DATA."
}
docker_data_dir() {
  docker_get '{{range .Mounts}}{{println .Destination .Source}}{{end}}' |
    awk -v inside="$(docker_get '{{join .Config.Env " "}} {{join .Args " "}}' | host_find_data_dir)/" \
      'NF && index(inside, $1 "/") == 1 && length($1) > n { n = length($1); path = $2 substr(inside, n + 1) } END { print path }'
}
docker_stop() { "$RUNS_AS" stop "$SERVICE"; ! docker_has_copy || "$RUNS_AS" stop "$SERVICE-once"; }
docker_start() { if docker_has_copy; then "$RUNS_AS" start "$SERVICE-once"; else "$RUNS_AS" start "$SERVICE"; fi; }
# A container keeps its settings, so a copy of it runs once. A later flag wins over an earlier one.
docker_override() {
  local setting words variables names=ETCD_DISCOVERY
  host_restore || true
  mapfile -t words < <(docker_get '{{range .Args}}{{println .}}{{end}}' | grep .)
  variables=$(docker_get '{{range .Config.Env}}{{println .}}{{end}}')
  [[ $(docker_get '{{.HostConfig.NetworkMode}} {{.Path}}') == 'host '*etcd ]] || return 75
  [[ ! ${words[*]-}$variables =~ -discovery|config-file|CONFIG_FILE ]] || return 75
  for setting; do names+="|$(host_variable "${setting%%=*}=")"; done
  { grep -vE "^($names)" <<<"$variables" || true; } | "$RUNS_AS" create --name "$SERVICE-once" --network=host --volumes-from "$SERVICE" \
    --env-file /dev/stdin --user="$(docker_get '{{.Config.User}}')" --workdir="$(docker_get '{{or .Config.WorkingDir "/"}}')" \
    --entrypoint="$(docker_get '{{.Path}}')" "$(docker_get '{{.Image}}')" ${words[@]+"${words[@]}"} "${@/#/--}"
}
docker_leftover() { docker_has_copy && echo "$RUNS_AS rm -f $SERVICE-once"; }
