# Redis 8 with JSON, search, time series and Bloom filters. For Valkey, use the image valkey/valkey-bundle.
apiVersion: slotkeeper.io/v1alpha1
kind: RedisGroup
metadata:
  name: documents
spec:
  storage: {size: 1Gi}
  redis:
    image: redis:8
    modules: [bundled]
