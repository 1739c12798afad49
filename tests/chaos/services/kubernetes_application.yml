---
# Recommended setup for an application that must survive a zone failure: one pod per zone, and requests that stay in their zone.
# CoreDNS serves as the application because it also serves HTTP and every node has its image.
apiVersion: v1
kind: ConfigMap
metadata: {name: web, namespace: holdfast-chaos}
data:
  Corefile: |
    .:1053 {
        whoami
        health :8080 {
            lameduck 5s
        }
    }
---
apiVersion: v1
kind: Service
metadata: {name: web, namespace: holdfast-chaos}
spec:
  selector: {app: web}
  ports: [{port: 80, targetPort: 8080}]
  # Without this, a share of all requests goes to a failed zone until its nodes are marked unreachable.
  trafficDistribution: PreferSameZone
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: web, namespace: holdfast-chaos}
spec:
  maxUnavailable: 1
  selector: {matchLabels: {app: web}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, namespace: holdfast-chaos}
spec:
  replicas: 3
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      # One zone of this lab has only a control plane node.
      tolerations: [{key: node-role.kubernetes.io/control-plane, effect: NoSchedule}]
      topologySpreadConstraints:
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: DoNotSchedule
          matchLabelKeys: [pod-template-hash]
          labelSelector: {matchLabels: {app: web}}
      terminationGracePeriodSeconds: 10
      containers:
        - name: web
          image: IMAGE
          args: [-conf, /etc/web/Corefile]
          readinessProbe: {httpGet: {path: /health, port: 8080}, periodSeconds: 2}
          resources: {requests: {cpu: 100m, memory: 32Mi}}
          volumeMounts: [{name: config, mountPath: /etc/web}]
      volumes: [{name: config, configMap: {name: web}}]
