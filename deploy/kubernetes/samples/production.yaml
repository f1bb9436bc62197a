# Six shards with two replicas each, spread over three zones and protected by a password.
# Pods are restarted only in a nightly maintenance window, which opens after the nightly backup has started.
apiVersion: v1
kind: Secret
metadata:
  name: orders-redis
stringData:
  password: change-me
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: orders-backups
spec:
  accessModes: [ReadWriteOnce]
  resources:
    requests: {storage: 250Gi}
---
apiVersion: slotkeeper.io/v1alpha1
kind: RedisCluster
metadata:
  name: orders
spec:
  shards: 6
  replicasPerShard: 2
  redis:
    image: redis:7.2
    config:
      maxmemory: 6gb
      maxmemory-policy: noeviction
    resources:
      requests: {cpu: "1", memory: 8Gi}
      limits: {memory: 8Gi}
  storage:
    size: 20Gi
  placement:
    zones: Required
    hosts: Required
  auth:
    secretName: orders-redis
  coordinators:
    count: 3
    resources:
      requests: {cpu: 500m, memory: 1Gi}
      limits: {memory: 1536Mi}
  update:
    maxShards: 2
  backup:
    schedule: "15 1 * * *"
    volumeClaim: orders-backups
  maintenanceWindows:
    - {days: [Mon, Tue, Wed, Thu], start: "02:00", minutes: 180}
  monitoring:
    serviceMonitor: true
    dashboard: true
