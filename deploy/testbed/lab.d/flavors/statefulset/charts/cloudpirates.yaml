# /health fails without a quorum and during an alarm, so kubelet then kills etcd.
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: etcd}
spec:
  template:
    spec:
      containers:
        - name: etcd
          startupProbe: {httpGet: {path: /health, port: metrics}, periodSeconds: 10, timeoutSeconds: 5, failureThreshold: 30}
          livenessProbe: {httpGet: {path: /health, port: metrics}, initialDelaySeconds: 0, periodSeconds: 10, failureThreshold: 3}
          readinessProbe: {httpGet: {path: "/health?serializable=true", port: metrics}}
