---
apiVersion: "rbac.authorization.k8s.io/v1"
kind: "ClusterRoleBinding"
metadata:
  labels:
    app.kubernetes.io/name: "slotkeeper-operator"
    app.kubernetes.io/part-of: "slotkeeper"
  name: "slotkeeper-operator"
roleRef:
  kind: "ClusterRole"
  apiGroup: "rbac.authorization.k8s.io"
  name: "slotkeeper-operator"
subjects:
- kind: "ServiceAccount"
  name: "slotkeeper-operator"
  namespace: "slotkeeper-system"
