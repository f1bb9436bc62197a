# A group that starts with the data of a Bitnami release named "old". See docs/kubernetes/existing-data.md.
apiVersion: slotkeeper.io/v1alpha1
kind: RedisGroup
metadata:
  name: jobs
spec:
  replicas: 2
  storage: {size: 8Gi}
  redis: {image: "redis:8"}             # at least the version of the old servers
  auth: {secretName: jobs-password}
  bootstrap:
    server: {url: "redis://old-redis-master:6379", secretName: old-redis, secretKey: redis-password}
