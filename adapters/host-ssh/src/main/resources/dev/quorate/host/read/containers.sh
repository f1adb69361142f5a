# Before a script that may meet etcd in a container. The unit of a static pod is kubelet.service. Its manifest lies in kubelet's
# folder, or is parked beside that folder, where nothing starts it.
manifest=/etc/kubernetes/manifests/etcd.yaml parked=/etc/kubernetes/etcd.yaml

# The processes of that pod. Only a static pod has an id without dashes, and only this one has the manifest's data directory.
pod_processes() {
  for comm in $(grep -lsx etcd /proc/[0-9]*/comm); do
    process=${comm%/comm}
    its=$(tr '\0' '\n' <"$process/cmdline" | sed -n 's/^--data-dir=//p')
    # A copy of the manifest may have given the container another name.
    if [ -n "$its" ]; then called='[^/]+'; else called=etcd; fi
    grep -qsE "/[0-9a-f]{32}/containers/$called/" "$process/mountinfo" || continue
    [ -z "$its" ] || grep -qsE -e "--data-dir=$its([^A-Za-z0-9._/-]|\$)" "$manifest" "$parked" || continue
    echo "${process#/proc/}"
  done
}

# The host's folder with the data of an etcd in a container, by its open database and its mounts, whatever the engine.
# Behind a published port, the holder is a proxy, so etcd must be the only one on the host.
container_folder() { # PID-OF-THE-HOLDER
  grep -qsx etcd "/proc/$1/comm" || set -- $(grep -lsx etcd /proc/[0-9]*/comm | cut -d / -f 3)
  [ $# = 1 ] || return 0
  inside=$(find "/proc/$1/fd" -lname '*/member/snap/db' -printf '%l\n' -quit 2>/dev/null)
  awk -v inside="${inside%/member/snap/db}" '{ sub(/\/$/, "", $4); sub(/\/$/, "", $5) }
    NR == FNR && index(inside "/", $5 "/") == 1 && length($5) >= most { most = length($5); device = $3; path = $4 substr(inside, most + 1) }
    NR > FNR && inside && $3 == device && index(path "/", $4 "/") == 1 { print $5 substr(path, length($4) + 1); exit }
  ' "/proc/$1/mountinfo" /proc/self/mountinfo
}

pod_log() { ls -t /var/log/pods/kube-system_etcd-*/etcd/*.log 2>/dev/null | head -n 1; }

# Hints from a manifest, as look.sh takes them.
pod_hints() { sed -n 's/^ *- --data-dir=/directory /p; s/^ *- --peer-cert-file=/certificate /p' "$1"; }

# kubelet reads every file in its folder whose name begins with no dot. The caller decides which of them would start an etcd.
other_manifests() {
  for other in "${manifest%/*}"/*; do
    [ -f "$other" ] && [ "$other" != "$manifest" ] || continue
    # A link to the manifest shares its fate, and the file that the manifest links to is the manifest.
    [ ! -L "$other" ] || [ "$(cd "${manifest%/*}" && realpath -ms -- "$(readlink -- "$other")")" != "$manifest" ] || continue
    [ ! -L "$manifest" ] || [ -L "$other" ] || [ ! "$other" -ef "$manifest" ] || continue
    grep -qsE 'data-dir|DATA_DIR|listen-peer|LISTEN_PEER|name[^a-z]+etcd([^-]|$)' -- "$other" || continue
    say other-manifest-file "$other" other-manifest "$(head -c 524288 -- "$other" | tr -d '\000')"
  done
}

# Tells of the pod what systemd tells of a unit. Sets `found`.
describe_pod() { # PROPERTIES-OF-KUBELET
  file=$manifest
  [ -f "$file" ] || file=$parked
  say manifest-file "$file"
  # A drop-in of ours mounts another manifest over it at kubelet's next start.
  ours=$(printf '%s\n' "$1" | sed -n 's/.*"\(\/run\/quorate\(-settings\)\?\/zz-quorate-[A-Za-z0-9]*\.yaml\)".*/\1/p')
  say manifest "$(head -c 524288 -- "${ours:-$file}" | tr -d '\000')"
  other_manifests
  for pid in $(pod_processes); do say pod-process "$pid $(ps -o etimes= -p "$pid" | tr -d ' ')"; done
  ! command -v ctr >/dev/null || say ctr yes
  found=$(pod_hints "$file")
}

# What `docker run` or `podman run` reads besides its words: files of variables, and where named volumes lie.
describe_container() { # PROPERTIES
  say uptime "$(cut -d . -f 1 /proc/uptime)"
  printf '%s\n' "$1" | sed -n 's/.*"ExecStart" a([a-z]*) [1-9][0-9]* "[^"]*" [0-9]* "//; T; s/" \(true\|false\) .*//; s/" "/\n/g; p' | awk '
    NR == 1 { engine = $0 ~ /docker$/ ? "docker" : "podman" }
    /^--[a-z-]+=/ { option = $0; sub(/=.*/, "", option); sub(/^[^=]*=/, "") }
    option == "--env-file" { print "file", $0 }
    option ~ /^(-v|--volume)$/ && /^[A-Za-z0-9]/ { sub(/:.*/, ""); print engine, $0 }
    option == "--mount" && match($0, /(source|src)=[A-Za-z0-9][^,]*/) { $0 = substr($0, RSTART, RLENGTH); sub(/.*=/, ""); print engine, $0 }
    { option = $0 }' | while read -r kind what; do
    if [ "$kind" != file ]; then
      say volume "$what $(timeout -k 1 2 "$kind" volume inspect --format '{{if not .Options}}{{.Mountpoint}}{{end}}' -- "$what" 2>/dev/null)"
    elif [ -f "$what" ]; then
      say variables-file "$what" variables "$(head -c 524288 -- "$what" | tr -d '\000')"
    fi
  done
}

