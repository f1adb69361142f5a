# What Bitnami's charts have in common: the image's script starts etcd, and the settings are variables.
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: etcd}
spec:
  template:
    spec:
      volumes: [{name: tmp, emptyDir: {}}]
      containers:
        - name: etcd
          imagePullPolicy: IfNotPresent
          command: null
          volumeMounts:
            - $patch: replace
            - {name: data, mountPath: /bitnami/etcd}
            - {name: tmp, mountPath: /tmp, subPath: tmp}
            - {name: tls, mountPath: /tls, readOnly: true} # with TLS
          env:
            - {name: POD, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
            - {name: BITNAMI_DEBUG, value: "false"}
            - {name: ETCD_DISASTER_RECOVERY, value: "no"}
            - {name: ETCD_NAME, value: $(POD)}
            - {name: ETCD_DATA_DIR, value: /bitnami/etcd/data}
            - {name: ETCD_QUOTA_BACKEND_BYTES, value: "67108864"}
            - {name: ETCD_LISTEN_CLIENT_URLS, value: "@SCHEME@://0.0.0.0:2379"}
            - {name: ETCD_LISTEN_PEER_URLS, value: "@SCHEME@://0.0.0.0:2380"}
            - {name: ETCD_ADVERTISE_CLIENT_URLS, value: "@SCHEME@://$(POD).@DOMAIN@:2379,@SCHEME@://etcd-clients.store.svc.cluster.local:2379"}
            - {name: ETCD_INITIAL_ADVERTISE_PEER_URLS, value: "@SCHEME@://$(POD).@DOMAIN@:2380"}
            - {name: ETCD_INITIAL_CLUSTER, value: "@MEMBERS@"} # with peers
            - {name: ETCD_CERT_FILE, value: /tls/tls.crt} # with TLS
            - {name: ETCD_KEY_FILE, value: /tls/tls.key} # with TLS
            - {name: ETCD_TRUSTED_CA_FILE, value: /tls/ca.crt} # with TLS
            - {name: ETCD_CLIENT_CERT_AUTH, value: "true"} # with TLS
            - {name: ETCD_PEER_CERT_FILE, value: /tls/tls.crt} # with TLS
            - {name: ETCD_PEER_KEY_FILE, value: /tls/tls.key} # with TLS
            - {name: ETCD_PEER_TRUSTED_CA_FILE, value: /tls/ca.crt} # with TLS
            - {name: ETCD_PEER_CLIENT_CERT_AUTH, value: "true"} # with TLS
          readinessProbe: {httpGet: null, exec: {command: [/opt/bitnami/scripts/etcd/healthcheck.sh]}, periodSeconds: 5, timeoutSeconds: 5}
          livenessProbe:
            httpGet: {port: 2379}
            initialDelaySeconds: 60
            periodSeconds: 30
            failureThreshold: 5
            terminationGracePeriodSeconds: null
