# Groups that share three coordinators. Each group requests only the resources of its own pods.
# Sentinel clients connect to jobs-sentinel:26379, and ask for the master name jobs.
apiVersion: slotkeeper.io/v1alpha1
kind: RedisCoordinatorSet
metadata:
  name: platform
spec:
  encryption:
    api: true
---
apiVersion: slotkeeper.io/v1alpha1
kind: RedisGroup
metadata:
  name: jobs
spec:
  coordinators:
    shared: platform
  storage:
    size: 1Gi
---
apiVersion: slotkeeper.io/v1alpha1
kind: RedisGroup
metadata:
  name: sessions
spec:
  coordinators:
    shared: platform
  redis:
    config:
      maxmemory: 100mb
      maxmemory-policy: allkeys-lru
