{{- range $watched := .Values.watchNamespaces }}
---
apiVersion: "rbac.authorization.k8s.io/v1"
kind: "Role"
metadata:
  labels:
    app.kubernetes.io/name: "slotkeeper-operator"
    app.kubernetes.io/part-of: "slotkeeper"
  name: "slotkeeper-operator-resources"
  namespace: "{{ $watched }}"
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
---
apiVersion: "rbac.authorization.k8s.io/v1"
kind: "RoleBinding"
metadata:
  labels:
    app.kubernetes.io/name: "slotkeeper-operator"
    app.kubernetes.io/part-of: "slotkeeper"
  name: "slotkeeper-operator-resources"
  namespace: "{{ $watched }}"
roleRef:
  kind: "Role"
  apiGroup: "rbac.authorization.k8s.io"
  name: "slotkeeper-operator-resources"
subjects:
- kind: "ServiceAccount"
  name: "slotkeeper-operator"
  namespace: "{{ $.Release.Namespace }}"
{{- end }}
