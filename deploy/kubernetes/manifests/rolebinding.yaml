---
apiVersion: "rbac.authorization.k8s.io/v1"
kind: "RoleBinding"
metadata:
  labels:
    app.kubernetes.io/name: "slotkeeper-operator"
    app.kubernetes.io/part-of: "slotkeeper"
  name: "slotkeeper-operator"
  namespace: "slotkeeper-system"
roleRef:
  kind: "Role"
  apiGroup: "rbac.authorization.k8s.io"
  name: "slotkeeper-operator"
subjects:
- kind: "ServiceAccount"
  name: "slotkeeper-operator"
  namespace: "slotkeeper-system"
