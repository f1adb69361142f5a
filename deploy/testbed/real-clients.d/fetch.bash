# shellcheck shell=bash disable=SC2034,SC2154  # shares its variables with prepare.bash and the stories
# Fetches the clients into the user's cache. They are only unpacked, because installing them would start services.

kube_programs=$tools/kubernetes-1.34.3
kube_apiserver=$kube_programs/kube-apiserver
patroni_packages=$tools/patroni-packages

fetch_for() { # STORY
  local tool
  for tool in curl jq openssl; do
    command -v "$tool" >/dev/null || install_missing "$tool" || stop 2 "$tool is needed: install it and call me again."
  done
  if [[ $1 == patroni-* ]]; then fetch_patroni; else fetch_kube_program kube-apiserver "${kubernetes_server[@]}"; fi
  [[ $1 != kube-@(renew|expired) ]] || "$root/deploy/lab" fetch --flavor kubeadm
  [[ $1 != *-care ]] || "$root/deploy/tools/etcd-binary" etcd "$upgrade_to" >/dev/null
  if [[ $1 == kube-@(keys|undo) ]]; then
    fetch_kube_program kube-controller-manager "${kubernetes_server[@]}"
    fetch_kube_program kubectl "${kubernetes_client[@]}"
  fi
  [[ $1 != kube-@(change-log|keys|undo) ]] || "$root/deploy/tools/backup-tool" age-keygen >/dev/null
}

kubernetes_server=(linux-64/kubernetes-server-1.34.3-h6950dcc_0.conda 631a0431adb3dde7c9599b4dc0f8b8b2c53d2c7bb3b1dc558f66adef0024c907)
kubernetes_client=(linux-64/kubernetes-client-1.34.3-h6950dcc_0.conda 1d64241b9bc5bd6513094543b98e19ce80918b9df392cee6e001aebaafadcc8e)

fetch_kube_program() ( # NAME PACKAGE SHA256
  [[ ! -x $kube_programs/$1 ]] || exit 0
  [[ $(uname -m) == x86_64 ]] || stop 2 "I fetch $1 for amd64 only: put version 1.34.3 at $kube_programs/$1."
  # shellcheck disable=SC2317  # unpack_conda calls it
  download_failed() { stop 2 "$1"; }
  local part=$kube_programs.part
  say "fetching $1 from conda-forge into $tools (once)"
  rm -rf "$part"
  unpack_conda "$2" "$3" "$part" "bin/$1"
  mkdir -p "$kube_programs"
  mv "$part/bin/$1" "$kube_programs/"
  rm -r "$part"
)

# Downloads Patroni, PostgreSQL and whatever else of theirs this machine lacks. apt checks the signatures.
fetch_patroni() {
  [[ -x /usr/bin/python3 ]] || install_missing python3 || stop 2 "python3 is needed: install it and call me again."
  command -v ss >/dev/null || install_missing iproute2 || stop 2 "ss is needed: install iproute2 and call me again."
  [[ ! -d $patroni_packages ]] || return 0
  local part=$patroni_packages.part server
  say "fetching Patroni and PostgreSQL with apt into $tools (once; nothing is installed)"
  rm -rf "$part"
  mkdir -p "$part/partial"
  apt-get -qq update >/dev/null
  server=$(apt-cache depends postgresql | grep -om1 'postgresql-[0-9]\+') || stop 2 "apt knows no package postgresql."
  apt-get -qq -y --download-only --reinstall --no-install-recommends -o Dir::Cache::Archives="$part" -o APT::Sandbox::User=root \
    install patroni python3-etcd "$server" "${server/-/-client-}" >/dev/null || stop 2 "apt could not download Patroni and PostgreSQL."
  mv -T "$part" "$patroni_packages"
}
