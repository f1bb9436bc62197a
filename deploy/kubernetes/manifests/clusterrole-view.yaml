---
apiVersion: "rbac.authorization.k8s.io/v1"
kind: "ClusterRole"
metadata:
  labels:
    app.kubernetes.io/name: "slotkeeper-operator"
    app.kubernetes.io/part-of: "slotkeeper"
    rbac.authorization.k8s.io/aggregate-to-view: "true"
  name: "slotkeeper-view"
rules:
- apiGroups:
  - "slotkeeper.io"
  resources:
  - "redisclusters"
  - "redisclusters/status"
  - "redisclusters/scale"
  - "redisgroups"
  - "rediscoordinatorsets"
  - "redisgroups/status"
  - "rediscoordinatorsets/status"
  - "redisgroups/scale"
  verbs:
  - "get"
  - "list"
  - "watch"
