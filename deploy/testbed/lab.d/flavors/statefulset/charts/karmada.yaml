# Clients use TLS and peers do not. No setting but the initial cluster has a member's peer URL, and all members advertise
# the same client URL.
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: etcd}
spec:
  template:
    spec:
      containers:
        - name: etcd
          command:
            - etcd
            - --name
            - $(POD)
            - --data-dir=/var/lib/etcd/data
            - --quota-backend-bytes=67108864
            - --listen-client-urls=https://0.0.0.0:2379
            - --listen-peer-urls=http://0.0.0.0:2380
            - --listen-metrics-urls=http://0.0.0.0:2381
            - --advertise-client-urls=https://etcd-clients.store.svc.cluster.local:2379
            - --initial-cluster
            - "@MEMBERS@"
            - --initial-cluster-state
            - new
            - --cert-file=/tls/tls.crt
            - --key-file=/tls/tls.key
            - --trusted-ca-file=/tls/ca.crt
            - --client-cert-auth
