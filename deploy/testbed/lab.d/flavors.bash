# shellcheck shell=bash
# A flavor defines how etcd is installed on a host. It sets `etcd_unit`, the `etcd_data` directory and what the unit does
# `after_failure`, and writes the settings where the unit reads them. Its files come from its own rootfs.

use_flavor() {
  # Defaults, which flavors override.
  etcd_unit='' etcd_data='' etcd_log='' after_failure='' engine_packages='' engine_data=''
  add_to_layer() { :; }
  before_hosts() { :; }
  after_hosts() { :; }
  enable_etcd() { systemctl --quiet --root="$(root_of "$1")" enable "$etcd_unit"; }
  # shellcheck source=/dev/null
  source "$parts/flavors/${choice[flavor]}/flavor.bash"
}

install_flavor() { # HOST TOKEN
  local root
  root=$(root_of "$1")
  copy_rootfs "$parts/flavors/${choice[flavor]}/rootfs" "$root"
  ! has_tls || certify_host "$1"
  write_settings "$1" "$2"
  is_spare "$1" || enable_etcd "$1"
}

# Prints one name and value per line. The names are those of etcd's flags.
settings_of() { # HOST TOKEN
  url_settings "$1"
  tls_settings ""
  tls_settings peer-
  bootstrap_settings "$1" "$2"
}

# The same, for a unit that has no settings of its own.
all_settings_of() { # HOST TOKEN
  echo "name $(name_of "$1")"
  echo "data-dir $etcd_data"
  settings_of "$1" "$2"
  v2_setting
}

url_settings() { # HOST
  local address scheme
  address=$(advertised_host "$1")
  scheme=$(scheme)
  echo "listen-peer-urls $scheme://0.0.0.0:2380"
  echo "listen-client-urls $scheme://0.0.0.0:2379,$scheme://0.0.0.0:4001"
  echo "initial-advertise-peer-urls $scheme://$address:2380"
  echo "advertise-client-urls $scheme://$address:2379"
}

# A spare host has no bootstrap settings.
bootstrap_settings() { # HOST TOKEN
  ! is_spare "$1" || return 0
  if is_static; then
    echo "initial-cluster $(initial_cluster)"
    echo "initial-cluster-state new"
  else
    echo "discovery $(discovery_url "$2")"
  fi
}

initial_cluster() {
  local host comma=""
  for host in $(all_hosts); do
    is_member "$host" || continue
    printf '%s%s=%s://%s:2380' "$comma" "$(member_name "$host")" "$(scheme)" "$(advertised_host "$host")"
    comma=,
  done
}

# Prints the name that the flavor's unit sets. Container Linux used `%m`.
member_name() { # HOST
  case ${choice[flavor]} in
    etcd2 | etcd-member) machine_id_of "$1" ;;
    *) name_of "$1" ;;
  esac
}

v2_setting() { ! enables_v2 || echo "enable-v2 true"; }

as_environment() {
  local name value
  while read -r name value; do
    name=${name^^}
    echo "ETCD_${name//-/_}=$value"
  done | sort
}
