# Quorate on Kubernetes. See docs/start/places.md.
#
# NEVER RUN IT ON THE CLUSTER WHOSE ETCD IT REPAIRS. While that etcd is down, Kubernetes cannot start or move the bot.
# A restore would also set the bot's own objects back. Use another cluster, or a plain machine.
#
# Set the image and the configuration below. Then:
#   kubectl apply --filename kubernetes.yaml
#   openssl rand -hex 32 >FOLDER/metrics-token
#   kubectl --namespace quorate create secret generic quorate --from-file=FOLDER
# FOLDER has the files that the configuration names. The pod waits for them.
#
# A scrape of /metrics must send that token. With the Prometheus Operator, also apply:
#
#   apiVersion: monitoring.coreos.com/v1
#   kind: ServiceMonitor
#   metadata: {name: quorate, namespace: quorate}
#   spec:
#     selector:
#       matchLabels: {app.kubernetes.io/name: quorate}
#     endpoints:
#       - port: http
#         honorLabels: true
#         authorization:
#           credentials: {name: quorate, key: metrics-token}
apiVersion: v1
kind: Namespace
metadata:
  name: quorate
  labels:
    pod-security.kubernetes.io/enforce: restricted
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: quorate
  namespace: quorate
data:
  quorate.yaml: |
    store: sqlite:/var/lib/quorate/quorate.db
    http: {listen: "0.0.0.0:9390", metrics-token-file: metrics-token}
    clusters:
      prod:
        endpoints: ["https://10.0.1.1:2379", "https://10.0.1.2:2379", "https://10.0.1.3:2379"]
        tls: {ca: ca.pem, cert: bot.pem, key: bot.key}
        ssh: {user: quorate-bot, key: id_ed25519, known-hosts: known_hosts}
        rooms: ["slack:C024BE91L"]
        watch: {check-hosts: 1h}
    people:
      alice: {slack: U024BE7LH, groups: [etcd-oncall]}
      bob: {slack: U024BE7LJ, groups: [etcd-oncall]}
      carol: {slack: U024BE7LK, groups: [etcd-oncall]}
    chats:
      slack: {mode: socket, bot-token-file: slack-bot, app-token-file: slack-app}
---
apiVersion: v1
kind: Service
metadata:
  name: quorate
  namespace: quorate
  labels: {app.kubernetes.io/name: quorate}
spec:
  clusterIP: None
  # The metrics matter most while the bot is not ready.
  publishNotReadyAddresses: true
  selector: {app.kubernetes.io/name: quorate}
  ports:
    - {name: http, port: 9390}
---
# A StatefulSet never starts a second pod while the first may still run. More than one bot needs PostgreSQL.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: quorate
  namespace: quorate
spec:
  replicas: 1
  serviceName: quorate
  selector:
    matchLabels: {app.kubernetes.io/name: quorate}
  template:
    metadata:
      labels: {app.kubernetes.io/name: quorate}
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      # The bot parks a run within 20 s.
      terminationGracePeriodSeconds: 30
      securityContext:
        runAsNonRoot: true
        runAsUser: 65532
        runAsGroup: 65532
        # Mounted secrets belong to root, and the bot reads them through this group.
        fsGroup: 65532
        # Otherwise each start would open the record and the snapshots to that group.
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: quorate
          # Build it from the Containerfile, and push it to your own registry.
          image: localhost/quorate
          imagePullPolicy: IfNotPresent
          ports:
            - {name: http, containerPort: 9390}
          startupProbe:
            httpGet: {path: /healthz, port: http}
            periodSeconds: 2
            timeoutSeconds: 5
            failureThreshold: 90
          # Patient, because a restart interrupts a repair.
          livenessProbe:
            httpGet: {path: /healthz, port: http}
            periodSeconds: 20
            timeoutSeconds: 10
            failureThreshold: 6
          readinessProbe:
            httpGet: {path: /readyz, port: http}
            timeoutSeconds: 5
          resources:
            requests: {cpu: 100m, memory: 256Mi}
            limits: {memory: 768Mi}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: configuration, mountPath: /etc/quorate, readOnly: true}
            - {name: state, mountPath: /var/lib/quorate}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - name: configuration
          projected:
            defaultMode: 0440
            sources:
              - configMap: {name: quorate}
              - secret: {name: quorate}
        - name: tmp
          emptyDir: {}
  volumeClaimTemplates:
    # The record, and the snapshots of etcd.
    - metadata: {name: state}
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 20Gi}
