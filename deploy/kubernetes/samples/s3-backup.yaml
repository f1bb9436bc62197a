# Nightly backups to S3-compatible storage, under s3://backups/redis/NAMESPACE/sessions.
apiVersion: v1
kind: Secret
metadata:
  name: sessions-s3
stringData:
  AWS_ACCESS_KEY_ID: change-me
  AWS_SECRET_ACCESS_KEY: change-me
---
apiVersion: slotkeeper.io/v1alpha1
kind: RedisCluster
metadata:
  name: sessions
spec:
  storage:
    size: 5Gi
  backup:
    schedule: "15 2 * * *"
    keep: 14
    s3:
      bucket: backups
      prefix: redis
      endpoint: https://minio.storage.svc:9000 # omit for Amazon S3
      region: us-east-1
      secretName: sessions-s3
