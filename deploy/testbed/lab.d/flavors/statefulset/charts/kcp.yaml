# A member advertises its bare host name, which only its own pod resolves. The initial cluster has the name that works.
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: etcd}
spec:
  template:
    spec:
      containers:
        - name: etcd
          args: ["--advertise-client-urls=http://$(POD):2379", "--initial-advertise-peer-urls=http://$(POD):2380"]
