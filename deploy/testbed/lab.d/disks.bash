# shellcheck shell=bash disable=SC2016  # the host expands the scripts
# Changes to what a host has on its disk: its data, etcd's settings and etcd itself. Nothing undoes them.

# Goes through the host's own mounts, which the machine does not see.
data_in_host() { echo "/proc/$(leader_of "$1")/root$etcd_data"; } # HOST

old_disk_of() { echo "$(directory_of "$1")/old-disk"; } # HOST

lab_copy_disks() {
  need_lab
  lock
  ! is_statefulset || refuse "The flavor statefulset has no fault stale-disk, so there is nothing to copy."
  needs_one_data_directory
  local host
  for host in $(all_hosts); do
    rm -rf "$(old_disk_of "$host")"
    has_power "$host" && [[ -d $(data_in_host "$host")/member ]] || continue
    copy_disk "$host"
    say "copied the data of $(name_of "$host")"
  done
}

# etcd stands still meanwhile, so the copy is what a crash would have left.
copy_disk() { # HOST
  local code=0
  etcd_is_not_running "$1" || signal_etcd "$1" STOP
  cp --archive --sparse=always "$(data_in_host "$1")/member" "$(old_disk_of "$1")" || code=$?
  etcd_is_not_running "$1" || signal_etcd "$1" CONT
  return "$code"
}

needs_one_data_directory() { [[ -z $etcd_log ]] || fail "This needs a flavor that keeps its log in the data directory."; }

break_by_lose_disk() {
  empty_disk "$1"
  say "killed etcd on $(name_of "$1") and deleted its data; $etcd_unit is stopped"
}

empty_disk() { # HOST
  kill_etcd "$1"
  in_host "$1" find "$etcd_data" ${etcd_log:+"$etcd_log"} -mindepth 1 -delete
}

break_by_stale_disk() {
  [[ -d $(old_disk_of "$1") ]] || fail "$(name_of "$1") has no older data; deploy/lab copy-disks keeps some."
  empty_disk "$1"
  cp --archive --sparse=always "$(old_disk_of "$1")" "$(data_in_host "$1")/member"
  start_unless_masked "$1"
  say "killed etcd on $(name_of "$1"), put its older data back, and started $etcd_unit"
}

start_unless_masked() { # HOST
  in_host "$1" sh -c '[ "$(systemctl show "$1" -p LoadState --value)" = masked ] || systemctl start --no-block "$1"' sh "$etcd_unit"
}

break_by_low_quota() {
  needs_plain_unit
  as_root_on "$1" 'drop_in=${drop_in%/*}/60-lab-quota.conf; set_unit [Service] Environment=ETCD_QUOTA_BACKEND_BYTES=8192'
  say "from its next start on, etcd on $(name_of "$1") has a quota below the size of any database"
}

# Replaces the files as a package does, so the running etcd goes on with the old one.
lab_install() { # HOST VERSION
  need_lab
  lock
  needs_plain_unit
  local host programs
  host=$(host_number "$1")
  "$here/lab" fetch --etcd "$2"
  programs=$(dirname "$("$here/tools/etcd-binary" etcd "$2")")
  install "$programs"/etcd* "$(root_of "$host")/usr/bin/"
  if [[ $etcd_unit == etcd-member.service ]]; then
    sed -i "s/\(ETCD_IMAGE_TAG=v\)[0-9.]*/\1$2/" "$(root_of "$host")/etc/systemd/system/$etcd_unit.d/20-clct-etcd-member.conf"
    ! has_power "$host" || in_host "$host" systemctl daemon-reload
  fi
  say "installed etcd $2 on $(name_of "$host"); it runs from the next start on"
}
