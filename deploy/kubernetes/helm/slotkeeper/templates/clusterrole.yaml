{{- if not .Values.watchNamespaces }}
---
apiVersion: "rbac.authorization.k8s.io/v1"
kind: "ClusterRole"
metadata:
  labels:
    app.kubernetes.io/name: "slotkeeper-operator"
    app.kubernetes.io/part-of: "slotkeeper"
  name: "slotkeeper-operator"
rules:
- apiGroups:
  - "slotkeeper.io"
  resources:
  - "redisclusters"
  - "redisgroups"
  - "rediscoordinatorsets"
  verbs:
  - "get"
  - "list"
  - "watch"
- apiGroups:
  - "slotkeeper.io"
  resources:
  - "redisclusters/status"
  - "redisgroups/status"
  - "rediscoordinatorsets/status"
  verbs:
  - "patch"
- apiGroups:
  - "slotkeeper.io"
  resources:
  - "redisclusters/finalizers"
  - "redisgroups/finalizers"
  - "rediscoordinatorsets/finalizers"
  verbs:
  - "update"
- apiGroups:
  - "apps"
  resources:
  - "statefulsets"
  verbs:
  - "get"
  - "list"
  - "watch"
  - "create"
  - "patch"
  - "delete"
- apiGroups:
  - ""
  resources:
  - "configmaps"
  - "services"
  - "serviceaccounts"
  verbs:
  - "get"
  - "list"
  - "watch"
  - "create"
  - "patch"
  - "delete"
- apiGroups:
  - "policy"
  resources:
  - "poddisruptionbudgets"
  verbs:
  - "get"
  - "list"
  - "watch"
  - "create"
  - "patch"
  - "delete"
- apiGroups:
  - "networking.k8s.io"
  resources:
  - "networkpolicies"
  verbs:
  - "get"
  - "list"
  - "watch"
  - "create"
  - "patch"
  - "delete"
- apiGroups:
  - "batch"
  resources:
  - "cronjobs"
  verbs:
  - "get"
  - "list"
  - "watch"
  - "create"
  - "patch"
  - "delete"
- apiGroups:
  - "batch"
  resources:
  - "jobs"
  verbs:
  - "list"
  - "watch"
  - "create"
  - "delete"
- apiGroups:
  - ""
  resources:
  - "pods"
  verbs:
  - "get"
  - "list"
  - "watch"
  - "patch"
  - "delete"
- apiGroups:
  - ""
  resources:
  - "persistentvolumeclaims"
  verbs:
  - "list"
  - "patch"
  - "delete"
- apiGroups:
  - ""
  resources:
  - "secrets"
  verbs:
  - "get"
  - "create"
  - "update"
- apiGroups:
  - ""
  resources:
  - "nodes"
  verbs:
  - "get"
- apiGroups:
  - ""
  resources:
  - "events"
  verbs:
  - "list"
  - "create"
- apiGroups:
  - "monitoring.coreos.com"
  resources:
  - "servicemonitors"
  verbs:
  - "get"
  - "create"
  - "patch"
  - "delete"
{{- end }}
