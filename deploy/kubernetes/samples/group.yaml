# A primary with two replicas, without cluster mode, and three coordinators. Clients use one of these Services:
#
#   jobs-rw:6379          the primary
#   jobs-ro:6379          the replicas that are in sync
#   jobs-sentinel:26379   the Sentinel protocol, with the master name mymaster
apiVersion: slotkeeper.io/v1alpha1
kind: RedisGroup
metadata:
  name: jobs
spec:
  replicas: 2
  storage:
    size: 1Gi
