# The data is in a folder of whichever node takes the pod. That folder belongs to root.
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: etcd}
spec:
  volumeClaimTemplates: null
  template:
    spec:
      securityContext: null
      volumes: [{name: data, hostPath: {path: /mnt/disks/etcd}}]
