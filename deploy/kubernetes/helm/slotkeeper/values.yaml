# The image of the Kubernetes operator, and the default images for clusters whose spec names none.
images:
  operator: ghcr.io/slotkeeper/operator:0.5.0
  coordinator: ghcr.io/slotkeeper/coordinator:0.5.0
  agent: ghcr.io/slotkeeper/agent:0.5.0

# Namespaces to watch, with Roles only. They must exist. Empty: all namespaces, with a ClusterRole.
watchNamespaces: []

# Pull secrets for the operator's image, as [{name: …}]. Each RedisCluster or RedisGroup lists its own.
imagePullSecrets: []

# Resources and tolerations of the operator's pods.
resources:
  requests: {cpu: 100m, memory: 256Mi}
  limits: {memory: 512Mi}
tolerations: []

# Security contexts of the operator's pods and container. The image runs as user 999, and any other ID works too.
podSecurityContext:
  runAsNonRoot: true
  seccompProfile: {type: RuntimeDefault}
securityContext:
  allowPrivilegeEscalation: false
  capabilities: {drop: [ALL]}
  readOnlyRootFilesystem: true
