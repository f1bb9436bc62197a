# Three shards with one replica each, and three coordinators. All volumes use the default storage class.
apiVersion: slotkeeper.io/v1alpha1
kind: RedisCluster
metadata:
  name: demo
spec:
  shards: 3
  replicasPerShard: 1
  storage:
    size: 1Gi
