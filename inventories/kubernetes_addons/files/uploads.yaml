---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: uploads}
spec: {storageClassName: local-path, accessModes: [ReadWriteOnce], resources: {requests: {storage: 64Mi}}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: uploads}
spec:
  selector: {matchLabels: {app: uploads}}
  template:
    metadata:
      labels: {app: uploads}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: uploads
          image: registry.addons.internal:5043/lab/python:1
          command: [sleep, infinity]
          volumeMounts: [{name: data, mountPath: /data}]
      volumes: [{name: data, persistentVolumeClaim: {claimName: uploads}}]
