# shellcheck shell=bash disable=SC2154  # the lab has `state` and `choice`
# The shapes of public installations, as patches over etcd.yaml. They imitate how a chart behaves, and are not that chart.

chart_files=$parts/flavors/statefulset/charts

patches_of_chart() {
  case ${choice[chart]} in
    '') ;;
    milvus | bitnami-8) echo bitnami bitnami-8 ;;
    mayastor) echo bitnami bitnami-8 mayastor ;;
    apisix) echo bitnami ;;
    karmada) echo kamaji karmada host-path ;;
    karmada-claims) echo kamaji karmada ;;
    *) echo "${choice[chart]}" ;;
  esac
}

image_of_chart() {
  case ${choice[chart]} in
    milvus | mayastor | bitnami-8) echo "localhost/${choice[chart]}/etcd:v${choice[etcd]}" ;;
    apisix) echo localhost/apisix/etcd:latest ;;
    *) etcd_image ;;
  esac
}

# What follows the pod's name in the members' URLs.
member_domain() { if [[ ${choice[chart]} =~ ^(etcd-io|kcp)$ ]]; then echo etcd; else echo "$pod_domain"; fi; }

peer_scheme() { if [[ ${choice[chart]} == karmada* ]]; then echo http; else scheme; fi; }

# Makes what the chart's pods need besides the manifests.
prepare_chart() {
  case ${choice[chart]} in
    milvus | mayastor) load_bitnami_image start-8.sh prestop-empty.sh ;;
    bitnami-8) load_bitnami_image start-8.sh prestop-removing.sh ;;
    apisix) load_bitnami_image start-12.sh ;;
    karmada) change label --overwrite namespace store pod-security.kubernetes.io/enforce=privileged ;;
    groundhog2k) shared_flags | as_environment | change create configmap etcd-settings --from-env-file=/dev/stdin ;;
  esac
}

# Prints the name and the value of each flag of etcd.yaml that does not depend on the pod.
shared_flags() { fill_in "$parts/flavors/statefulset/etcd.yaml" | sed -n '/(POD)/d; s/^ *- --\([^=]*\)=/\1 /p'; }

load_bitnami_image() { # START-SCRIPT [HOOK]
  local tree=$state/bitnami scripts=/opt/bitnami/scripts/etcd host
  mkdir -p "$tree"
  tar --extract --to-stdout --file="$(engine_layer)/usr/share/images/busybox.tar" layer.tar | tar --extract --directory="$tree"
  install -D --target-directory="$tree/opt/bitnami/etcd/bin" "$(dirname "$(etcd_programs)")"/{etcd,etcdctl,etcdutl}
  install -D --target-directory="$tree$scripts" "$chart_files"/bitnami/{members,healthcheck}.sh
  install "$chart_files/bitnami/$1" "$tree$scripts/entrypoint.sh"
  (($# == 1)) || install "$chart_files/bitnami/$2" "$tree$scripts/prestop.sh"
  image_command='["etcd"]' image_path=/opt/bitnami/etcd/bin:/usr/bin \
    pack_image "$tree.tar" "$(image_of_chart)" "[\"$scripts/entrypoint.sh\"]" "$tree" bin usr opt
  for host in $(all_hosts); do
    cp "$tree.tar" "$(disks_of "$host")/image.tar"
    in_host "$host" ctr -n k8s.io images import /mnt/disks/image.tar >/dev/null || fail "$(name_of "$host") cannot load $(image_of_chart)"
    rm "$(disks_of "$host")/image.tar"
  done
  rm -r "$tree" "$tree.tar"
}

etcd_manifests() {
  local draft=$kubernetes/chart patch patches=''
  mkdir -p "$draft"
  fill_in "$parts/flavors/statefulset/etcd.yaml" >"$draft/etcd.yaml"
  for patch in $(patches_of_chart); do
    fill_in "$chart_files/$patch.yaml" >"$draft/$patch.yaml"
    patches+="{path: $patch.yaml}, "
  done
  echo "{resources: [etcd.yaml], patches: [${patches%, }]}" >"$draft/kustomization.yaml"
  kubectl kustomize "$draft"
}

fill_in() { # FILE
  local without_tls='/# with TLS$/d' without_peers='/# with peers$/d' members
  ! has_tls || without_tls=
  ((choice[members] == 1)) || without_peers=
  members=$(seq 0 $((choice[members] - 1)) | sed "s|.*|etcd-&=$(peer_scheme)://etcd-&.@DOMAIN@:2380|" | paste -sd,)
  sed -e "$without_tls" -e "$without_peers" -e "s|@MEMBERS@|$members|; s|@REPLICAS@|${choice[members]}|" \
    -e "s|@IMAGE@|$(image_of_chart)|; s|@SCHEME@|$(scheme)|g; s|@DOMAIN@|$(member_domain)|g" "$1"
}
