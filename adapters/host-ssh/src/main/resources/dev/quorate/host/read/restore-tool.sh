# After on-data.sh, in a restore and in its trial: how the tool that restores is run. PROGRAM is on the host, or is
# ENGINE:IMAGE#TOOL. Such a container sees the data directory and no network.
use_tool() { # DIRECTORY PROGRAM OWNER MODE: `rw` in a restore, `ro` in its trial
  tool_sees=$1 program=$2 tool_mode=$4
  [ -d "$tool_sees" ] || tool_sees=
  command -v "${program%%:*}" >/dev/null || no "there is no ${program%%:*} on this host"
  # Where etcd runs as root its data is root's, whoever has the directory.
  [ "$3" != root ] || be_root || :
  tool_user=--user=$(as_owner id -u):$(as_owner id -g)
  # Before containerd 1.7, ctr runs everything as the image's user. That is root in the images of etcd.
  if [ "${program%%:*}" = ctr ] && ! ctr run --help | grep -q -e '--user '; then
    be_root || no "this ctr cannot run the tool as $keeper, who controls $1"
    tool_user=
  fi
}

# Root may work in the directory of a user without a process, who lays nothing in its way.
be_root() { [ -z "$keeper" ] || { ! has_process "$keeper" && as_owner() { "$@"; }; }; }

tool() { # WORDS...
  image=${program#*:}
  case $program in
    ctr:*) ctr -n k8s.io run --rm --cpu-shares 0 ${tool_user:+"$tool_user"} \
      ${tool_sees:+"--mount=type=bind,src=$tool_sees,dst=$tool_sees,options=rbind:$tool_mode"} \
      "${image%#*}" "quorate-$$-$(date +%s%N)" "${image#*#}" "$@" </dev/null ;;
    docker:* | podman:*) "${program%%:*}" run --rm --pull=never --network=none "$tool_user" --security-opt=label=disable \
      ${tool_sees:+"--volume=$tool_sees:$tool_sees:$tool_mode"} --entrypoint="${image#*#}" "${image%#*}" "$@" ;;
    *) as_owner env -i PATH="$PATH" ETCDCTL_API=3 "$program" "$@" ;;
  esac
}

