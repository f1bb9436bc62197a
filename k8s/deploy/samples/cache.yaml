# A cache: Redis has no volumes, so a pod's data goes with the pod; its replica takes over first. The coordinator keeps its log on one.
apiVersion: slotkeeper.io/v1alpha1
kind: RedisCluster
metadata:
  name: cache
spec:
  shards: 3
  replicasPerShard: 1
  redis:
    config:
      maxmemory: 1gb
      maxmemory-policy: allkeys-lru
    resources:
      requests: {cpu: 250m, memory: 1280Mi}
      limits: {memory: 1280Mi}
  coordinators:
    count: 1
