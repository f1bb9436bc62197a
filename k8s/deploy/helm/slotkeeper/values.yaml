# Images of the operator, and of the coordinators and agents of clusters whose spec names none.
images:
  operator: ghcr.io/slotkeeper/operator:0.3.0
  coordinator: ghcr.io/slotkeeper/coordinator:0.3.0
  agent: ghcr.io/slotkeeper/agent:0.3.0

# Secrets by which the operator's image is pulled: [{name: …}]. Those of clusters are in their spec.
imagePullSecrets: []

# Of the operator.
resources:
  requests: {cpu: 100m, memory: 256Mi}
  limits: {memory: 512Mi}
tolerations: []
