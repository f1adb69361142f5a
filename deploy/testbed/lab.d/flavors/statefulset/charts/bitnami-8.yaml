# Only the image tells what the hook does.
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: etcd}
spec:
  template:
    spec:
      containers:
        - name: etcd
          env: [{name: ETCD_INITIAL_CLUSTER_STATE, value: new}] # with peers
          livenessProbe: {httpGet: null, exec: {command: [/opt/bitnami/scripts/etcd/healthcheck.sh]}}
          lifecycle: {preStop: {exec: {command: [/opt/bitnami/scripts/etcd/prestop.sh]}}} # with peers
