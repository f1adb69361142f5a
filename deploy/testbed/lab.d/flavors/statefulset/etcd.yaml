apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: local}
provisioner: kubernetes.io/no-provisioner
volumeBindingMode: WaitForFirstConsumer
---
apiVersion: v1
kind: Service
metadata: {name: etcd}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app: etcd}
  ports: [{name: client, port: 2379}, {name: peer, port: 2380}]
---
apiVersion: v1
kind: Service
metadata: {name: etcd-clients}
spec: {clusterIP: None, selector: {app: etcd}, ports: [{name: client, port: 2379}]}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: etcd}
spec: {minAvailable: 2, selector: {matchLabels: {app: etcd}}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: etcd}
spec:
  replicas: @REPLICAS@
  serviceName: etcd
  podManagementPolicy: Parallel
  selector: {matchLabels: {app: etcd}}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec: {accessModes: [ReadWriteOnce], storageClassName: local, resources: {requests: {storage: 1Gi}}}
  template:
    metadata: {labels: {app: etcd}}
    spec:
      automountServiceAccountToken: false
      securityContext: {runAsNonRoot: true, runAsUser: 1001, runAsGroup: 1001, fsGroup: 1001, seccompProfile: {type: RuntimeDefault}}
      volumes: [{name: tls, secret: {secretName: etcd-server}}] # with TLS
      containers:
        - name: etcd
          image: @IMAGE@
          securityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
          ports: [{name: client, containerPort: 2379}, {name: peer, containerPort: 2380}, {name: metrics, containerPort: 2381}]
          volumeMounts:
            - {name: data, mountPath: /var/lib/etcd}
            - {name: tls, mountPath: /tls, readOnly: true} # with TLS
          readinessProbe: {httpGet: {path: /readyz, port: 2381}, periodSeconds: 2, timeoutSeconds: 2}
          livenessProbe: {httpGet: {path: /livez, port: 2381}, initialDelaySeconds: 15, periodSeconds: 5, timeoutSeconds: 5, terminationGracePeriodSeconds: 5}
          env: [{name: POD, valueFrom: {fieldRef: {fieldPath: metadata.name}}}]
          # As in most charts without a wrapper script, the state `new` is fixed.
          command:
            - etcd
            - --name=$(POD)
            - --data-dir=/var/lib/etcd/data
            - --quota-backend-bytes=67108864
            - --listen-client-urls=@SCHEME@://0.0.0.0:2379
            - --listen-peer-urls=@SCHEME@://0.0.0.0:2380
            - --listen-metrics-urls=http://0.0.0.0:2381
            - --advertise-client-urls=@SCHEME@://$(POD).@DOMAIN@:2379
            - --initial-advertise-peer-urls=@SCHEME@://$(POD).@DOMAIN@:2380
            - --initial-cluster=@MEMBERS@
            - --initial-cluster-state=new
            - --cert-file=/tls/tls.crt # with TLS
            - --key-file=/tls/tls.key # with TLS
            - --trusted-ca-file=/tls/ca.crt # with TLS
            - --client-cert-auth # with TLS
            - --peer-cert-file=/tls/tls.crt # with TLS
            - --peer-key-file=/tls/tls.key # with TLS
            - --peer-trusted-ca-file=/tls/ca.crt # with TLS
            - --peer-client-cert-auth # with TLS
