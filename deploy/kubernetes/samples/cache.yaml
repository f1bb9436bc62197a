# A cache. The Redis pods have no volumes, so a pod's data is lost with the pod; a primary is switched over
# to its replica before it stops. Only the coordinator has a volume, for its Raft log.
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
