# shellcheck shell=bash disable=SC2154  # the other parts have `work`, `state` and `members`
# Renewals of certificates. The stories date the files back, and judge the result by handshakes of their own.

pki_of() { echo "$state/node${1##*.}/root/etc/kubernetes/pki"; } # HOST

# Signs a certificate again with all that it has, so that it ends in that many days.
shorten() { # DAYS CERTIFICATE...
  local file signed
  for file in "${@:2}"; do
    signed=$(openssl x509 -x509toreq -copy_extensions copy -in "$file" -signkey "${file%.*}.key" \
      | openssl x509 -req -copy_extensions copy -CA "$state/ca.pem" -CAkey "$state/ca.key" -days "$1" 2>>"$work/lab.log") \
      || stop 2 "openssl cannot sign $file again."
    echo "$signed" >"$file"
  done
  (($1 > 0)) || sleep 2
}

shorten_kubeadms() { # DAYS
  local host
  for host in "${members[@]}"; do
    shorten "$1" "$(pki_of "$host")"/{etcd/{server,peer,healthcheck-client},apiserver-etcd-client}.crt
  done
}

# kube-apiserver uses the files of the first node, as it would in a pod there.
set_stage_with_kubeadm() {
  local host
  set_stage --flavor kubeadm --tls
  for host in "${members[@]}"; do
    lab ssh "$host" sudo kubeadm init phase certs apiserver-etcd-client --config /etc/kubernetes/kubeadm.yaml >>"$work/lab.log" 2>&1
  done
}

start_apiserver_of_kubeadm() { start_apiserver "$(pki_of "${members[0]}")/apiserver-etcd-client"{.crt,.key}; }

# Whether new connections to both ports get a certificate that lasts for that many days.
all_serve_for() { # DAYS
  local host port
  for host in "${members[@]}"; do
    for port in 2379 2380; do
      { timeout 5 openssl s_client -connect "$host:$port" </dev/null 2>/dev/null || true; } \
        | openssl x509 -noout -checkend $(($1 * 86400)) >/dev/null || return
    done
  done
}

processes() {
  local host
  for host in "${members[@]}"; do lab ssh "$host" pidof etcd; done
}

renew_without_restart() { # DAYS
  local before
  before=$(processes)
  ! all_serve_for "$1" || stop 2 "the old certificates last for $1 days."
  repair 'renew certificates'
  all_serve_for "$1" || wrong "a port still shows an old certificate."
  [[ $(processes) == "$before" ]] || wrong "a member was restarted."
}

story_kube_renew() {
  set_stage_with_kubeadm
  shorten_kubeadms 9
  start_apiserver_of_kubeadm
  renew_without_restart 300
  [[ ! -s $work/refused.log ]] || wrong "a write failed: $(head -n 1 "$work/refused.log")"
  check_kubernetes kube-renew 0
}

apiserver_fails() { ! kube /readyz/etcd >/dev/null 2>&1; }

# Open connections would outlive the end, so the members are restarted.
story_kube_expired() {
  local host
  set_stage_with_kubeadm
  start_apiserver_of_kubeadm
  shorten_kubeadms 0
  for host in "${members[@]}"; do lab ssh "$host" sudo pkill -KILL -x etcd; done
  eventually apiserver_fails || stop 2 "kube-apiserver still reaches etcd."
  repair 'renew certificates'
  all_serve_for 300 || wrong "a port still shows an old certificate."
  check_kubernetes kube-expired 0
}

# The lab's hosts have the library of openssl, and not its program.
story_systemd_renew() {
  local host
  # shellcheck disable=SC2016  # the host expands it
  local command='openssl x509 -x509toreq -copy_extensions copy -in $ETCD_CERT_FILE -signkey $ETCD_KEY_FILE'
  # shellcheck disable=SC2016
  command+=' | openssl x509 -req -copy_extensions copy -CA $ETCD_TRUSTED_CA_FILE -CAkey /root/ca.key -days 365 -out $ETCD_CERT_FILE.new'
  start_lab "${for_kubernetes[@]}" --tls --auth
  for host in "${members[@]}"; do
    lab ssh "$host" 'sudo install /dev/stdin /usr/local/bin/openssl' <"$(command -v openssl)"
    lab ssh "$host" 'sudo install -m 600 /dev/stdin /root/ca.key' <"$state/ca.key"
    shorten 9 "$state/node${host##*.}/root/etc/ssl/etcd/etcd.pem"
  done
  sed -i "/^    rooms:/a\\    renew-command: '$command'" "$state/quorate.yaml"
  start_bot
  start_apiserver
  renew_without_restart 300
  check_kubernetes systemd-renew 0
}
