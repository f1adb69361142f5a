# The manifest of etcd.io. Its members also have short names; see `member_domain`.
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: etcd}
spec:
  template:
    spec:
      containers:
        - name: etcd
          args: [--wal-dir=/var/lib/etcd/data/wal]
