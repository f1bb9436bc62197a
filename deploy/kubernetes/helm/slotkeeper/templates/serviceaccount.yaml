---
apiVersion: "v1"
kind: "ServiceAccount"
metadata:
  labels:
    app.kubernetes.io/name: "slotkeeper-operator"
    app.kubernetes.io/part-of: "slotkeeper"
  name: "slotkeeper-operator"
  namespace: "{{ .Release.Namespace }}"
