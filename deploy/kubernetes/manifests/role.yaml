---
apiVersion: "rbac.authorization.k8s.io/v1"
kind: "Role"
metadata:
  labels:
    app.kubernetes.io/name: "slotkeeper-operator"
    app.kubernetes.io/part-of: "slotkeeper"
  name: "slotkeeper-operator"
  namespace: "slotkeeper-system"
rules:
- apiGroups:
  - "coordination.k8s.io"
  resources:
  - "leases"
  verbs:
  - "get"
  - "create"
  - "update"
  - "patch"
