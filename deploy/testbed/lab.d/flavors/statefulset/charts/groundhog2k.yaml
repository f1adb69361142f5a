# The image's own command starts etcd. The ConfigMap has every setting that is the same in all pods.
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: etcd}
spec:
  template:
    spec:
      containers:
        - name: etcd
          command: null
          envFrom: [{configMapRef: {name: etcd-settings}}]
          env:
            - {name: POD, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
            - {name: ETCD_NAME, value: $(POD)}
            - {name: ETCD_ADVERTISE_CLIENT_URLS, value: "http://$(POD).@DOMAIN@:2379"}
            - {name: ETCD_INITIAL_ADVERTISE_PEER_URLS, value: "http://$(POD).@DOMAIN@:2380"}
          livenessProbe: {httpGet: null, exec: {command: [etcdctl, endpoint, health]}, periodSeconds: 10}
