# A cluster whose number of shards follows its memory, operations and CPU. Requires KEDA and the Prometheus operator.
# The RedisCluster omits spec.shards, so that applying this file again does not undo the autoscaler's work.
apiVersion: slotkeeper.io/v1alpha1
kind: RedisCluster
metadata:
  name: elastic
spec:
  redis:
    config:
      maxmemory: 1gb
    resources:
      requests: {cpu: 500m, memory: 1536Mi}
      limits: {memory: 1536Mi}
  storage:
    size: 5Gi
  monitoring:
    serviceMonitor: true
---
apiVersion: keda.sh/v1alpha1
kind: ScaledObject
metadata:
  name: elastic
spec:
  scaleTargetRef: {apiVersion: slotkeeper.io/v1alpha1, kind: RedisCluster, name: elastic}
  minReplicaCount: 3
  maxReplicaCount: 12
  advanced:
    horizontalPodAutoscalerConfig:
      # Each step migrates slots, and the migration itself adds load.
      behavior:
        scaleUp:
          stabilizationWindowSeconds: 120
          policies: [{type: Pods, value: 1, periodSeconds: 300}]
        scaleDown:
          stabilizationWindowSeconds: 1800
          policies: [{type: Pods, value: 1, periodSeconds: 1800}]
  # Each threshold is the target for one shard. All coordinators export the same values, so the queries take one per shard.
  triggers:
    - type: prometheus
      metricType: AverageValue
      metadata:
        serverAddress: http://prometheus-operated.monitoring.svc:9090
        query: sum(max by (shard) (slotkeeper_shard_memory_bytes{namespace="default", cluster="elastic"}))
        threshold: "644245094" # 60 % of maxmemory
        ignoreNullValues: "false"
    - type: prometheus
      metricType: AverageValue
      metadata:
        serverAddress: http://prometheus-operated.monitoring.svc:9090
        query: sum(max by (shard) (avg_over_time(slotkeeper_shard_operations_per_second{namespace="default", cluster="elastic"}[2m])))
        threshold: "40000"
        ignoreNullValues: "false"
    - type: prometheus
      metricType: AverageValue
      metadata:
        serverAddress: http://prometheus-operated.monitoring.svc:9090
        query: sum(max by (shard) (avg_over_time(slotkeeper_shard_cpu_cores{namespace="default", cluster="elastic"}[2m])))
        threshold: "0.6"
        ignoreNullValues: "false"
