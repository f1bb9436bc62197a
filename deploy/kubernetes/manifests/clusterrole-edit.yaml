---
apiVersion: "rbac.authorization.k8s.io/v1"
kind: "ClusterRole"
metadata:
  labels:
    app.kubernetes.io/name: "slotkeeper-operator"
    app.kubernetes.io/part-of: "slotkeeper"
    rbac.authorization.k8s.io/aggregate-to-edit: "true"
  name: "slotkeeper-edit"
rules:
- apiGroups:
  - "slotkeeper.io"
  resources:
  - "redisclusters"
  - "redisgroups"
  - "rediscoordinatorsets"
  verbs:
  - "create"
  - "update"
  - "patch"
  - "delete"
  - "deletecollection"
- apiGroups:
  - "slotkeeper.io"
  resources:
  - "redisclusters/scale"
  - "redisgroups/scale"
  verbs:
  - "update"
  - "patch"
