# shellcheck shell=bash
# The lab's options. `up` sets them, and the state directory keeps them until `down`.

flavors=(etcd2 etcd-member etcd config-file kubespray patroni hard-way wal-dir quadlet docker kubeadm statefulset)
charts=(etcd-io milvus mayastor bitnami-8 apisix groundhog2k cloudpirates kamaji karmada karmada-claims kcp)
suites=(bookworm trixie)

declare -A choice=([hosts]=3 [flavor]=etcd2 [suite]=bookworm [tls]=no [static]='' [etcd]='' [disk]='' [members]=3 [spare]=0
  [auth]=no [dns]=no [load]=no [old-systemd]=no [bot-on]='' [bastion]='' [chart]='' [v2-keys]=no)

choose() { # the arguments of `up`
  local given=""
  choice[members]=""
  while (($# > 0)); do
    case $1 in
      --tls | --static | --auth | --dns | --load | --old-systemd | --v2-keys) choice[${1#--}]=yes ;;
      --dns-endpoints) choice[dns]=endpoints ;;
      --discovery) choice[static]=no ;;
      --flavor | --suite | --etcd | --disk | --members | --spare | --bot-on | --bastion | --chart)
        (($# > 1)) || refuse "deploy/lab up $1 needs a value; see deploy/lab help"
        choice[${1#--}]=$2
        shift
        ;;
      -*) refuse "deploy/lab up does not know '$1'; see deploy/lab help" ;;
      *)
        [[ -z $given ]] || refuse "deploy/lab up takes one number of hosts, not '$given' and '$1'."
        given=$1
        choice[hosts]=$1
        ;;
    esac
    shift
  done
  ! is_statefulset || choose_nodes "$given"
  [[ -z ${choice[chart]} ]] || choose_chart
  refuse_bad_choices
}

choose_nodes() { # GIVEN-HOSTS
  [[ ${choice[spare]} != 3 && ${choice[chart]} != karmada ]] || : "${choice[members]:=1}"
  [[ ${choice[chart]} != karmada || ${choice[members]} == 1 ]] || refuse "The chart karmada has one pod; karmada-claims has three."
  [[ ${choice[members]:=3} == [13] ]] || refuse "The flavor statefulset takes --members 1 or 3, not '${choice[members]}'."
  local spare=$((4 - choice[members]))
  [[ ${1:-4} == 4 && ${choice[spare]} == [0$spare] && ${choice[static]} != no && ${choice[dns]}${choice[old-systemd]} == nono ]] \
    && [[ -z ${choice[disk]}${choice[bot-on]}${choice[bastion]} ]] \
    || refuse "The flavor statefulset has four nodes, and takes only --tls, --auth, --load, --etcd, --members and --chart."
  choice[hosts]=4 choice[spare]=$spare
}

choose_chart() {
  is_statefulset || refuse "deploy/lab up --chart needs --flavor statefulset."
  need_one_of chart "${charts[@]}"
  case ${choice[chart]} in
    kamaji) choice[tls]=yes ;;
    karmada*)
      ! has_auth || refuse "The chart ${choice[chart]} has no --auth."
      choice[tls]=yes
      ;;
    cloudpirates) ;;
    milvus) ! has_auth || refuse "The chart milvus has no --auth." ;;
    *) if has_tls || has_auth; then refuse "The chart ${choice[chart]} has neither --tls nor --auth."; fi ;;
  esac
}

refuse_bad_choices() {
  [[ ${choice[hosts]} =~ ^[1-9]$ ]] || refuse "deploy/lab up takes a number of hosts from 1 to 9, not '${choice[hosts]}'."
  need_one_of flavor "${flavors[@]}"
  need_one_of suite "${suites[@]}"
  use_flavor
  # Quadlets need trixie, and an image needs a statically linked etcd.
  if has_containers; then choice[suite]=trixie choice[etcd]=${choice[etcd]:-3.6.17}; fi
  refuse_bad_etcd
  [[ ${choice[disk]:-1G} =~ ^[1-9][0-9]{0,4}[MG]$ ]] || refuse "deploy/lab up --disk takes a size as in 500M or 8G, not '${choice[disk]}'."
  [[ -z ${choice[bot-on]} ]] || need_between bot-on 1 "${choice[hosts]}"
  need_between spare 0 $((choice[hosts] - 1))
  local may=$((choice[hosts] - choice[spare]))
  if has_bastion; then
    ((choice[spare] > 0)) || refuse "deploy/lab up --bastion takes a spare host, as in: deploy/lab up 4 --spare 1 --bastion 4"
    need_between bastion $((may + 1)) "${choice[hosts]}"
  fi
  choice[members]=${choice[members]:-$may}
  need_between members 1 "$may"
  if ((choice[members] == may)); then : "${choice[static]:=yes}"; else : "${choice[static]:=no}"; fi
  ((choice[members] == may)) || has_proxies \
    || refuse "Only etcd before 3.6 has proxies, and only discovery makes them; here each host is a member or, with --spare, has no etcd."
}

refuse_bad_etcd() {
  # The suite's own version needs no build.
  has_containers || [[ ${choice[etcd]} != "$(etcd_of_suite)" ]] || choice[etcd]=
  [[ ${choice[etcd]:-3.5.0} =~ ^(2\.3\.8|3\.1\.16|3\.2\.21|3\.3\.11|3\.([5-9]|[1-9][0-9])\.[0-9]{1,3})$ ]] \
    || refuse "deploy/lab up --etcd takes 2.3.8, 3.1.16, 3.2.21, 3.3.11 or a release from 3.5.0 on, as in 3.6.17, not '${choice[etcd]}'; --suite bookworm has $(etcd_of_suite bookworm)."
  ! is_etcd_2 || choice[v2-keys]=yes
  ! is_etcd_2 || [[ ${choice[flavor]} != config-file ]] || refuse "etcd 2 reads no configuration file; take the flavor etcd2."
  if has_v2_keys || ! etcd_is_from 4; then
    ! has_containers || refuse "The flavor ${choice[flavor]} has neither --v2-keys nor an etcd before 3.5; take etcd2 or etcd-member."
    ! has_auth || refuse "The lab has --auth only from etcd 3.4 on, and not with --v2-keys."
    ! etcd_is_from 6 || refuse "etcd ${choice[etcd]} has no v2 API; --v2-keys needs 3.5 or older."
  fi
  # This version silently ignores discovery, and each member would bootstrap its own cluster.
  ! etcd_is_from 7 || choice[static]=yes
  [[ ${choice[flavor]} != kubeadm ]] || choice[static]=yes # its manifest always has a list
}

etcd_of_suite() { # [SUITE]
  case ${1:-${choice[suite]}} in
    bookworm) echo 3.4.23 ;;
    trixie) echo 3.5.16 ;;
  esac
}

etcd_is_from() { # MINOR: whether this etcd is 3.MINOR or newer
  local minor=${choice[etcd]:-$(etcd_of_suite)}
  minor=${minor#3.}
  ! is_etcd_2 && ((${minor%%.*} >= $1))
}

is_etcd_2() { [[ ${choice[etcd]} == 2.* ]]; }

has_proxies() { ! is_static && ! etcd_is_from 6; }

# The suite's etcd runs with the v2 API on. Without --v2-keys, an etcd that is requested by version keeps its default,
# which is off from 3.4 on: 3.5 writes v2 health checks into its log, and 3.6 refuses such a log.
enables_v2() { etcd_is_from 4 && { [[ -z ${choice[etcd]} ]] || has_v2_keys; }; }

has_v2_keys() { [[ ${choice[v2-keys]} == yes ]]; }

need_one_of() { # CHOICE VALUE...
  local name=$1 value
  shift
  for value in "$@"; do
    [[ ${choice[$name]} != "$value" ]] || return 0
  done
  refuse "deploy/lab up --$name takes one of $*, not '${choice[$name]}'."
}

need_between() { # CHOICE LEAST MOST
  [[ ${choice[$1]} =~ ^[0-9]$ ]] && ((choice[$1] >= $2 && choice[$1] <= $3)) \
    || refuse "deploy/lab up --$1 takes a number from $2 to $3 here, not '${choice[$1]}'."
}

remember_choices() {
  local name
  for name in "${!choice[@]}"; do echo "$name ${choice[$name]}"; done >"$state/up"
}

recall_choices() {
  local name value
  while read -r name value; do choice[$name]=$value; done <"$state/up"
  use_flavor
}

# Prints the choices as command-line arguments.
choices_in_words() {
  local words="${choice[hosts]} --flavor ${choice[flavor]} --suite ${choice[suite]}"
  [[ -z ${choice[etcd]} ]] || words+=" --etcd ${choice[etcd]}"
  ! has_v2_keys || is_etcd_2 || words+=" --v2-keys"
  [[ -z ${choice[chart]} ]] || words+=" --chart ${choice[chart]}"
  [[ ${choice[tls]} == no ]] || words+=" --tls"
  ! has_auth || words+=" --auth"
  [[ ${choice[dns]} != yes ]] || words+=" --dns"
  [[ ${choice[dns]} != endpoints ]] || words+=" --dns-endpoints"
  [[ ${choice[load]} == no ]] || words+=" --load"
  [[ ${choice[old-systemd]} == no ]] || words+=" --old-systemd"
  [[ -z ${choice[bot-on]} ]] || words+=" --bot-on ${choice[bot-on]}"
  ! has_bastion || words+=" --bastion ${choice[bastion]}"
  is_static || words+=" --discovery"
  [[ -z ${choice[disk]} ]] || words+=" --disk ${choice[disk]}"
  ((choice[members] + choice[spare] == choice[hosts])) || words+=" --members ${choice[members]}"
  ((choice[spare] == 0)) || words+=" --spare ${choice[spare]}"
  echo "$words"
}

# Succeeds if the members have a static list in their settings. Otherwise they use discovery.
is_static() { [[ ${choice[static]} == yes ]]; }

is_statefulset() { [[ ${choice[flavor]} == statefulset ]]; }

has_tls() { [[ ${choice[tls]} == yes ]]; }

has_auth() { [[ ${choice[auth]} == yes ]]; }

# Members come first, then proxies, then spare hosts.
is_member() { (($1 <= choice[members])); }
is_spare() { (($1 > choice[hosts] - choice[spare])); }
is_proxy() { ! is_member "$1" && ! is_spare "$1"; }
