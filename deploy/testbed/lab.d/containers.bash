# shellcheck shell=bash
# For flavors that run etcd in a container: a layer with the engine on top of the base image, and images that need no registry.

download_failed() { fail "$@"; }

has_containers() { [[ -n $engine_packages ]]; }

engine_layer() { echo "$(base_image)-${choice[flavor]}-$({ echo "$engine_packages"; declare -f add_to_layer; } | sha256sum | cut -c1-8)"; }

build_engine_layer_unless_cached() {
  has_containers && [[ ! -d $(engine_layer) ]] || return 0
  local draft
  say "installing $engine_packages for the hosts (once, about a minute)"
  drop_images 'building.*'
  draft=$(mktemp -d "$cache/building.XXXXXX")
  build_engine_layer "$draft" >"$cache/build.log" 2>&1 &
  wait $! || fail "$engine_packages could not be installed: $(tail -1 "$cache/build.log") (all of it: $cache/build.log)"
  mv "$draft/upper" "$(engine_layer)"
  drop_images 'building.*'
  rm -f "$cache/build.log"
}

build_engine_layer() { # DRAFT
  use_proxy_of_apt
  mkdir -m 755 "$1"/{upper,work,root}
  mount -t overlay -o "lowerdir=$(base_image),upperdir=$1/upper,workdir=$1/work" quorate-layer "$1/root"
  mount -t proc proc "$1/root/proc"
  cp /etc/hosts /etc/resolv.conf "$1/root/etc/"
  install /dev/stdin "$1/root/usr/sbin/policy-rc.d" <<<$'#!/bin/sh\nexit 101'
  chroot "$1/root" apt-get update
  # shellcheck disable=SC2086  # a list of names
  DEBIAN_FRONTEND=noninteractive chroot "$1/root" apt-get install --yes --no-install-recommends $engine_packages
  add_to_layer "$1/root"
  : >"$1/root/etc/resolv.conf"
  rm -rf "$1"/root/{usr/sbin/policy-rc.d,usr/lib/systemd/system/etcd.service,var/cache/apt/archives/*.deb,var/lib/apt/lists/*}
  unmount_below "$1/root"
}

etcd_image() { echo "localhost/etcd:v${choice[etcd]}"; }

# As on real hosts, etcd and etcdutl are only in the image. etcdctl also stays on the host, for the lab's own commands.
make_images() { # LAYER
  mkdir -p "$1/usr/share/images"
  image_command='["etcd"]' pack_image "$1/usr/share/images/etcd.tar" "$(etcd_image)" null "$1" usr/bin/{etcd,etcdctl,etcdutl}
  rm "$1"/usr/bin/{etcd,etcdutl}
  # A device with these numbers is a whiteout: the overlay hides the file below it.
  mknod "$1/usr/bin/etcd" c 0 0
  mknod "$1/usr/bin/etcdutl" c 0 0
}

# A caller may set `image_command`, as JSON, and `image_path`.
pack_image() { # FILE NAME ENTRYPOINT-AS-JSON FOLDER PATH...
  local draft=$1.d
  mkdir -p "$draft"
  tar --create --file="$draft/layer.tar" --directory="$4" "${@:5}"
  printf '{"os":"linux","architecture":"%s","config":{"Entrypoint":%s,"Cmd":%s,"Env":["PATH=%s"]},"rootfs":{"type":"layers","diff_ids":["sha256:%s"]}}' \
    "$(dpkg --print-architecture)" "$3" "${image_command:-null}" "${image_path:-/usr/bin}" \
    "$(sha256sum <"$draft/layer.tar" | cut -c1-64)" >"$draft/config.json"
  printf '[{"Config":"config.json","RepoTags":["%s"],"Layers":["layer.tar"]}]' "$2" >"$draft/manifest.json"
  tar --create --file="$1" --directory="$draft" manifest.json config.json layer.tar
  rm -r "$draft"
}

# Prints one nspawn option per line. runc needs these system calls, and an engine's overlays cannot sit on the host's overlay.
engine_options() { # HOST
  has_containers || return 0
  mkdir -p "$(directory_of "$1")/disk/engine"
  printf '%s\n' '--system-call-filter=add_key keyctl bpf' --bind=/dev/null:/dev/kmsg "--bind=$(directory_of "$1")/disk/engine:$engine_data"
}

write_image_loader() { # HOST UNITS-BEFORE COMMAND
  cat >"$(root_of "$1")/etc/systemd/system/lab-images.service" <<UNIT
[Unit]
Wants=$2
After=$2
ConditionPathExists=!$engine_data/lab-loaded

[Service]
Type=oneshot
ExecStart=/usr/bin/find /usr/share/images -name *.tar -exec $3 {} \\;
ExecStart=/usr/bin/touch $engine_data/lab-loaded
UNIT
}
