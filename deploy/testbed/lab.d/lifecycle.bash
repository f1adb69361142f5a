# shellcheck shell=bash
# The commands `up`, `reinstall` and `down`.

marker=.quorate-lab

lab_up() { # [N] [CHOICE...]
  choose "$@"
  ! is_statefulset || [[ -e $apart_name ]] \
    || refuse "The flavor statefulset brings its own DNS, so it needs a lab apart: deploy/lab apart k8s deploy/lab up $*"
  local wanted
  wanted=$(choices_in_words)
  lock
  refuse_if_bridge_is_not_ours
  if is_up; then
    report_already_up "$wanted"
    return
  fi
  refuse_if_state_is_not_ours
  fetch_parts "$@"
  clean_if_half_there
  refuse_if_subnet_is_taken
  refuse_if_names_are_taken
  bring_up
}

lab_fetch() { # [CHOICE...]
  choose "$@"
  fetch_parts "$@"
}

# Does all downloads, even for a separate lab whose own network has no outside access. All labs share one cache.
fetch_parts() { # [N] [CHOICE...], as chosen
  if has_no_way_out; then
    with_way_out "$here/lab" fetch "$@"
    return
  fi
  is_image_ready || build_image
  [[ -z ${choice[etcd]} ]] || etcd_programs >/dev/null
}

# Needs no lock, because an image or a layer gets its name only when it is complete.
is_image_ready() {
  [[ -z $(missing_packages) && -d $(base_image) ]] || return 1
  ! has_containers || [[ -d $(engine_layer) ]]
}

# One at a time, because each build removes the drafts that it finds.
build_image() {
  mkdir -p "$cache"
  (
    flock --nonblock 9 || { say "another lab is building an image, waiting for it"; flock 9; }
    install_missing_packages
    build_base_unless_cached
    build_engine_layer_unless_cached
  ) 9>"$cache/lock"
}

is_up() { [[ -e $state/up ]] && bridge_exists && (recall_choices && { is_static || has_processes discovery; } && hosts_are_up); }

# One powered-off host does not make the lab incomplete, because someone may have shut it down. The lab is incomplete
# if all hosts are off, or if a host has lost its nspawn.
hosts_are_up() {
  local host answer=1
  for host in $(all_hosts); do
    ! is_orphaned "$host" || return 1
    ! has_power "$host" || answer=0
  done
  return "$answer"
}

report_already_up() { # WANTED
  local there
  recall_choices
  there=$(choices_in_words)
  if [[ $there != "$1" ]]; then
    refuse "The lab is up as '$there', not as '$1'; end it first: deploy/lab down && deploy/lab up $1"
  fi
  say "the lab is already up with ${choice[hosts]} hosts"
  if ! lab_status; then say "it stays as it is; to repair what can be repaired: deploy/lab heal"; fi
}

refuse_if_state_is_not_ours() {
  [[ -d $state && ! -e $state/$marker && -n $(ls -A "$state") ]] || return 0
  refuse "$state holds something else; give the lab a directory of its own with QUORATE_LAB_STATE."
}

clean_if_half_there() {
  [[ -e $state/$marker ]] || bridge_exists || return 0
  say "removing what an earlier lab left"
  remove_lab
}

bring_up() {
  local started host token
  started=$(now_ms)
  mkdir -p "$state"
  touch "$state/$marker"
  make_bridge
  ! has_bastion || close_direct_way
  publish_names
  write_keys
  draw_machine_ids
  make_etcd_layer
  if has_tls; then make_certificates_of_lab; fi
  ! has_auth || draw_password
  before_hosts
  token=""
  if ! is_static; then
    launch_discovery
    token=$(new_discovery_token "${choice[members]}")
  fi
  # Waits for each background job by its PID, because a bare `wait` ignores failures.
  local makers=()
  for host in $(all_hosts); do
    {
      make_host "$host" "$token"
      is_proxy "$host" || power_on "$host"
    } &
    makers+=($!)
  done
  for host in "${makers[@]}"; do wait "$host" || fail "A host could not be made; deploy/lab down removes what there is."; done
  write_known_hosts
  write_configuration "$state"
  after_hosts
  await_members
  # A host that reaches discovery after the cluster is full becomes a proxy, so these hosts boot last.
  for host in $(all_hosts); do ! is_proxy "$host" || power_on "$host"; done
  await_hosts "$started"
  open_for_clients
  say "hosts up: ${choice[hosts]}, in $(since "$started"); configuration in $state/quorate.yaml"
  say "next: deploy/lab break $(label_of_member $((choice[members] > 1 ? 2 : 1))) wipe    or look around: deploy/lab ssh node1"
}

open_for_clients() {
  ! has_auth || enable_authentication
  remember_choices
  [[ ${choice[load]} == no ]] || start_load
}

# Gives the running nodes a new, empty StatefulSet. The bot gets a new store, or it would miss the old cluster's data.
lab_reinstall() { # [CHOICE...]
  local etcd started
  started=$(now_ms)
  lock
  etcd=$(need_kubernetes && echo "${choice[etcd]}")
  choose --flavor statefulset --etcd "$etcd" "$@"
  is_statefulset && [[ ${choice[etcd]} == "$etcd" ]] || refuse "deploy/lab reinstall takes only --chart, --members, --tls, --auth and --load."
  kill_cgroup load
  uninstall_statefulset
  rm -f "$(load_log)" "$state/given-up"
  if has_tls; then make_certificates_of_lab; fi
  ! has_auth || draw_password
  write_configuration "$(mktemp -d "$state/store.XXXX")"
  install_statefulset
  await_members
  open_for_clients
  say "etcd is installed again, in $(since "$started"); configuration in $state/quorate.yaml"
}

write_keys() {
  ssh-keygen -q -t ed25519 -N '' -C 'quorate lab' -f "$state/id_ed25519"
}

write_known_hosts() {
  local host key
  for host in $(all_hosts); do
    read -r -a key <"$(root_of "$host")/etc/ssh/ssh_host_ed25519_key.pub"
    echo "$(address_of "$host") ${key[0]} ${key[1]}"
    [[ ${choice[dns]} == no ]] || echo "$(name_of "$host") ${key[0]} ${key[1]}"
  done >"$state/known_hosts"
}

write_configuration() { # STORE-DIRECTORY
  local others
  others=$(listed is_no_member '"%s": {}')
  {
    echo "# Written by deploy/lab up, gone with deploy/lab down."
    echo "store: sqlite:$1/quorate.db"
    echo "clusters:"
    echo "  lab:"
    echo "    endpoints: [$(listed is_member "\"$(scheme)://%s:2379\"")]"
    ! has_tls || echo "    tls: {ca: ca.pem, cert: bot.pem, key: bot.key}"
    ! has_auth || echo "    auth: {username: root, password-file: etcd-password}"
    is_statefulset || echo "    ssh: {user: core, key: id_ed25519, known-hosts: known_hosts$(ssh_keys_for_bastion)}"
    [[ -z $others ]] || is_statefulset || echo "    hosts: {$others}"
    cat <<YAML
    rooms: ["console:ops"]
people:
  alice: {unix: alice, groups: [etcd-oncall]}
  bob: {unix: bob, groups: [etcd-oncall]}
  carol: {unix: carol, groups: [etcd-oncall]}
  dave: {unix: dave}
chats:
  console: {socket: $state/chat.sock, allow-as: true}
YAML
  } >"$state/quorate.yaml"
}

is_no_member() { ! is_member "$1" && is_of_cluster "$1"; }

listed() { # CONDITION FORMAT: the comma-separated hosts that meet CONDITION
  local host comma=""
  for host in $(all_hosts); do
    "$1" "$host" || continue
    # shellcheck disable=SC2059  # the caller supplies the format
    printf "$comma$2" "$(configured_host "$host")"
    comma=", "
  done
}

await_members() {
  local host
  for host in $(all_hosts); do
    ! is_member "$host" || await is_voting "$host" \
      || fail "etcd on $(name_of "$host") is not healthy after $wait_seconds s; see $(directory_of "$host")/console.log and deploy/lab status"
  done
}

await_hosts() { # START-MS
  local host
  for host in $(all_hosts); do
    ! is_proxy "$host" || await is_proxying "$host" || fail "etcd on $(name_of "$host") is no proxy after $wait_seconds s; see $(directory_of "$host")/console.log"
  done
  say "etcd healthy on all after $(since "$1")"
  for host in $(all_hosts); do
    await takes_logins "$host" || fail "sshd on $(name_of "$host") takes no login after $wait_seconds s; see $(directory_of "$host")/console.log"
  done
  say "ssh answers on all after $(since "$1")"
}

lab_down() { # [--purge]
  [[ ${1:---purge} == --purge ]] || refuse "deploy/lab down takes --purge or nothing, not '$1'."
  lock
  refuse_if_bridge_is_not_ours
  refuse_if_state_is_not_ours
  local started
  started=$(now_ms)
  remove_lab
  [[ ${1:-} != --purge ]] || purge_cache
  say "the lab is down, in $(since "$started")"
  unlock_for_good
}

other_labs_run() { compgen -G "$(cgroup_tree)/quorate-lab/node*" >/dev/null || compgen -G "$(cgroup_tree)/quorate-lab-apart/*/lab/node*" >/dev/null; }

remove_lab() {
  local host
  kill_cgroup load
  for host in {1..9}; do kill_cgroup "slow$host"; power_off "$host"; done
  kill_cgroup discovery
  kill_cgroup kubernetes
  for host in {1..9}; do remove_host "$host"; done
  remove_partitions
  remove_firewalls
  withdraw_names
  remove_bridge
  remove_cgroups
  unmount_below "$state/bot"
  rm -rf --one-file-system "$state"
}

purge_cache() {
  if other_labs_run; then
    say "the base images stay, for another lab runs on them"
    return
  fi
  drop_images 'building.*'
  local suite
  for suite in "${suites[@]}"; do drop_images "$suite-*"; done
  rm -f "$cache/build.log" "$cache/apt.log" "$cache/lock"
  [[ ! -d $cache ]] || rmdir --ignore-fail-on-non-empty "$cache"
}
