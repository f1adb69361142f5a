# A pod is ready as soon as it runs, and has a DNS name only then.
apiVersion: v1
kind: Service
metadata: {name: etcd}
spec: {publishNotReadyAddresses: null}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: etcd}
spec:
  podManagementPolicy: null
  template:
    spec:
      containers:
        - name: etcd
          readinessProbe: null
