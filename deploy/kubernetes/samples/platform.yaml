# What platform teams add: labels, a priority class, a sidecar, and the servers' own metrics.
apiVersion: slotkeeper.io/v1alpha1
kind: RedisGroup
metadata:
  name: sessions
spec:
  storage: {size: 1Gi}
  volumeClaimMetadata:
    labels: {team: shop}
  network:
    serviceMetadata:
      labels: {team: shop}
  monitoring:
    exporter: {}
  coordinators:
    podTemplate:
      metadata:
        labels: {team: shop}
  redis:
    podTemplate:
      metadata:
        labels: {team: shop}
      spec:
        priorityClassName: databases   # must exist
        containers:
          - name: redis                # adds to Slotkeeper's container
            env: [{name: TZ, value: UTC}]
          - name: toolbox              # a container of your own
            image: redis:7.2
            command: [sh, -c, "trap exit TERM; sleep infinity & wait"]
